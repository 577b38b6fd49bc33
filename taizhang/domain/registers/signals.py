"""The signals that register actions send while their transaction is still open."""

from taizhang.core.app_hooks import AppSignal

entries_changed = AppSignal()  # Sent with `entries`, which were added or whose steps changed, and the actor `by`.
entries_corrected = AppSignal()  # Sent with `corrections`, one for each entry whose values changed, and the actor `by`.
# Sent with the restored `entry`, `removed_at`, when it had been removed, and the actor `by`.
entry_restored = AppSignal()
