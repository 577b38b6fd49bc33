"""The Django app for burden."""

from django.apps import AppConfig


class BurdenConfig(AppConfig):
    """The configuration of the burden app."""

    name = "taizhang.domain.forms"
    label = "burden"
    default_auto_field = "django.db.models.BigAutoField"

    def ready(self) -> None:
        """Apply the cap to assignments."""
        from taizhang.domain.forms import receivers  # noqa: F401  # the receiver connects itself
