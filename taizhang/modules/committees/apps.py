"""The committees module as a Django app."""

from django.apps import AppConfig


class CommitteesConfig(AppConfig):
    """Registers the module; the meetings and their figures are those of a register."""

    name = "taizhang.modules.committees"
    label = "committees"

    def ready(self) -> None:
        """Connect the receivers, and schedule the step of the register."""
        from taizhang.domain.registers.turns.turns import register_scheduled_step
        from taizhang.modules.committees import receivers  # noqa: F401  # the receivers connect themselves

        register_scheduled_step("held", "meeting_sheet")
