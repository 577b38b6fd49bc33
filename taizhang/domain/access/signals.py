"""Signals of accounts."""

from django.dispatch import Signal

password_outdated = Signal()  # account, password: it was entered correctly, and its hash has older settings
rights_ended = Signal()  # people: the ids of those whose role was ended or whose account was closed; by: who acts
