"""The signals that the actions on records send inside their transaction."""

from taizhang.core.app_hooks import AppSignal

# Sent with `records` and `by` when a finding marks records as false, or no longer does.
false_records_changed = AppSignal()
