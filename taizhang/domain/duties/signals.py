"""Signals that actions send while their transaction is open."""

from django.dispatch import Signal

waivers_withdrawn = Signal()  # duties: those that are owed again; by: who acts
duties_judged = Signal()  # duty_ids: those of which a judgement was added or has ended; by: who acts
duty_closing = Signal()  # duty: about to be closed by hand; a receiver refuses if only its own rows can meet the duty
