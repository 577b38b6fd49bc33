"""The assignments app."""

from django.apps import AppConfig


class AssignmentsConfig(AppConfig):
    """Registers the app, and lets demands follow the actions that deal with their rows."""

    name = "taizhang.domain.assignments"
    label = "assignments"

    def ready(self) -> None:
        """Follow every action."""
        from taizhang.core.actions import register_follower
        from taizhang.domain.assignments.following import build_follower

        register_follower(build_follower())
