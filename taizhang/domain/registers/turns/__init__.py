"""Turns: what each entry waits for, from whom, and who is told.

Begin with `calculate_turns` in `turns.py`, whose result is stored in the table `Turn`. `filters.py` selects the stored
turns of a user, `lights.py` explains a warning light, and `notifications.py` sends the notices.
"""

from taizhang.domain.registers.turns.turns import register_scheduled_step

__all__ = ["register_scheduled_step"]  # Modules import it from here.
