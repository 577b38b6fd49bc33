"""The committees module as a Django app."""

from django.apps import AppConfig


class CommitteesConfig(AppConfig):
    """The app configuration of the committees module, whose meetings are the entries of a register."""

    name = "taizhang.modules.committees"
    label = "committees"

    def provide_receivers(self) -> None:
        """Connect the signal receivers, and declare what decisions are built on."""
        from taizhang.modules.committees import dependants, receivers  # noqa: F401

    def provide_scheduled_steps(self) -> None:
        """Declare that this module lists planned meetings on the to-do page."""
        from taizhang.domain.registers.turns.turns import register_scheduled_step

        register_scheduled_step("held", "meeting_sheet")
