"""The Django app for second looks."""

from django.apps import AppConfig


class SecondLooksConfig(AppConfig):
    """An app without models, so that its `waiting.py` is discovered. The tables belong to the app `cases`."""

    name = "taizhang.domain.second_looks"
    label = "second_looks"

    def provide_receivers(self) -> None:
        """Declare what earlier versions left behind."""
        from taizhang.domain.second_looks import dependants  # noqa: F401
