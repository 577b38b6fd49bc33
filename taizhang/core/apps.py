"""The Django app of the audit trail."""

from django.apps import AppConfig
from django.db.backends.signals import connection_created

from taizhang.core.planner import configure_planner


class CoreConfig(AppConfig):
    """The configuration of the app `core`."""

    name = "taizhang.core"
    # Every database stores this label in the names of tables and in its list of applied migrations.
    label = "audit"
    default_auto_field = "django.db.models.BigAutoField"

    def ready(self) -> None:
        """Configure each database connection when it opens."""
        connection_created.connect(configure_planner)
