"""Signals that actions send while their transaction is open."""

from django.dispatch import Signal

posts_listed = Signal()  # posts: those that a list of an office names and that are new; by: who imports
tenures_ended = Signal()  # people: the ids of those of whom a post or a membership has ended; by: who acts
