"""The birthdays module as a Django app."""

from django.apps import AppConfig
from django.utils.translation import gettext_lazy as _


class BirthdaysConfig(AppConfig):
    """Registers the figure and the lines on other pages; what was held is read from the records."""

    name = "taizhang.modules.birthdays"
    label = "birthdays"

    def ready(self) -> None:
        """Add to the figures, the roster, the home page, a gathering's page and a member's own page."""
        from taizhang.domain.reports.figure_source import Source
        from taizhang.domain.reports.figures import register_figure
        from taizhang.modules.birthdays import additions, asking, measures
        from taizhang.web.additions import FACTS, gathering_page, home_page, organization_page
        from taizhang.web.me.cards import register_lines
        from taizhang.web.ui.page_views import PageView, register_view

        source = Source(measures.count_birthdays_held, measures.find_birthdays_held)
        register_figure("life.birthdays", source, call=measures.build_call)
        home_page.register(self.label, additions.add_to_home, order=70, reads=FACTS)
        gathering_page.register(self.label, additions.add_to_gathering, order=70)
        organization_page.register(self.label, additions.add_to_organization, order=70)
        register_lines(self.label, additions.list_own_lines, order=70)
        keeps = ("organization", "on")
        register_view(PageView(_("Political birthdays"), "/people/birthdays/", additions.VIEW, 10, keeps))
        asking.register()
