"""Turns: what each entry waits for, from whom, and who is told.

Begin with `calculate_turns` in `turns.py`, whose result is stored in the table `Turn`. `filters.py` selects the stored
turns of a user, and `lights.py` explains a warning light. `notifications.py` and `corrections.py` say who is told
what, and `messages.py` joins that into one message for each person.
"""

from taizhang.domain.registers.turns.turns import register_scheduled_step

__all__ = ["register_scheduled_step"]  # Modules import it from here.
