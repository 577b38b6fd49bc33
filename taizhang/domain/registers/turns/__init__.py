"""Turns, which are the pending tasks on register entries, with warning lights and notifications.

Begin with `calculate_turns` in `turns.py`, whose result is stored as `Turn` rows. `filters.py` selects a user's turns,
`outlook.py` ranks entries by urgency, `stored_outlooks.py` reads that urgency for long lists, and `lights.py` explains
a warning light. `notifications.py` and `corrections.py` decide who is notified, and `messages.py` sends each person one
combined message.

Modules import `register_scheduled_step` from here. The registers' actions and pages import the files directly.
"""

from taizhang.domain.registers.turns.turns import register_scheduled_step

__all__ = ["register_scheduled_step"]  # Modules import this function from the package.
