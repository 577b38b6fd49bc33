"""The birthdays module as a Django app."""

from django.apps import AppConfig


class BirthdaysConfig(AppConfig):
    """Registers the module; what was held is read from the records."""

    name = "taizhang.modules.birthdays"
    label = "birthdays"

    def ready(self) -> None:
        """Add the birthdays that were held to the figures."""
        from taizhang.domain.reports.figure_source import Source
        from taizhang.domain.reports.figures import register_figure
        from taizhang.modules.birthdays import measures

        source = Source(measures.count_birthdays_held, measures.find_birthdays_held)
        register_figure("life.birthdays", source, call=measures.build_call)
