"""Choose among options in turn, so that a series of checks covers each of them without their full product."""

from collections import Counter
from collections.abc import Hashable, Sequence
from dataclasses import dataclass, field


@dataclass
class Rotation:
    """Counts how often each option has been chosen."""

    uses: Counter[Hashable] = field(default_factory=Counter)

    def choose_next[Option: Hashable](self, offered: Sequence[Option]) -> list[Option]:
        """Choose the option that has been chosen least often, if any is offered."""
        chosen = sorted(offered, key=self.uses.__getitem__)[:1]
        self.uses.update(chosen)
        return chosen

    def choose_new_and_next[Option: Hashable](self, offered: Sequence[Option]) -> list[Option]:
        """Choose all options that are offered for the first time, and one of the others."""
        new = [option for option in offered if not self.uses[option]]
        chosen = self.choose_next([option for option in offered if self.uses[option]])
        self.uses.update(new)
        return [*new, *chosen]
