"""Signals that actions send while their transaction is open."""

from django.dispatch import Signal

standing_changed = Signal()  # activity: a record that was withdrawn, or submitted again after that; by: who acts
false_records_changed = Signal()  # records: those that a finding has named or no longer names; by: who acts
