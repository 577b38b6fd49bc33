"""The web layer as a Django app: it has templates, static files and the layout's messages."""

from django.apps import AppConfig
from django.db.models import fields as model_fields
from django.utils.module_loading import autodiscover_modules
from django.utils.translation import gettext_lazy
from django.utils.translation import gettext_lazy as _


class WebConfig(AppConfig):
    name = "taizhang.web"
    label = "web"
    verbose_name = _("Pages")

    def ready(self) -> None:
        """Connect the logging of sign-ins, and let prepared statements accept a request as an argument.

        The sign-in signals come from libraries.
        """
        from taizhang.web.access import receivers  # noqa: F401
        from taizhang.web.ui.readers import register_readers

        register_readers()
        model_fields.BLANK_CHOICE_LABEL = gettext_lazy("Choose…")  # Django's own label has no Chinese.

    def provide_archive_parts(self) -> None:
        """Add the workbooks of registers to the archive of a year."""
        from taizhang.web.archives.additions import register_parts

        register_parts()

    def provide_receivers(self) -> None:
        """Import each app's `waiting.py`, to connect the signal receivers in it.

        This app is loaded last, so those receivers run after all others.
        """
        autodiscover_modules("waiting")
