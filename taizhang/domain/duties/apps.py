"""The Django app for duties."""

from django.apps import AppConfig


class DutiesConfig(AppConfig):
    """The configuration of the duties app."""

    name = "taizhang.domain.duties"
    label = "duties"
    default_auto_field = "django.db.models.BigAutoField"

    def provide_receivers(self) -> None:
        from taizhang.domain.duties import dependants, receivers  # noqa: F401
