"""The web layer as a Django app: it has templates, static files and the layout's messages."""

from django.apps import AppConfig
from django.utils.translation import gettext_lazy as _


class WebConfig(AppConfig):
    """Pages over the domain."""

    name = "taizhang.web"
    label = "web"
    verbose_name = _("Pages")

    def ready(self) -> None:
        """Connect the signals through which signing in leaves its trace, the sources of the inbox, and the own data."""
        from taizhang.web.access import receivers  # noqa: F401
        from taizhang.web.home.sources import register_sources
        from taizhang.web.me.cards import register_sheets
        from taizhang.web.outside.sheets import list_link_sheets

        register_sources()
        register_sheets("outside", list_link_sheets)
