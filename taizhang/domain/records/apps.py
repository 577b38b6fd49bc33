"""The Django app for records."""

from django.apps import AppConfig


class RecordsConfig(AppConfig):
    """The app configuration of records."""

    name = "taizhang.domain.records"
    label = "records"
    default_auto_field = "django.db.models.BigAutoField"

    def provide_receivers(self) -> None:
        """Connect the signal receivers, and declare what earlier versions left behind."""
        from taizhang.domain.records import dependants, receivers  # noqa: F401

    def provide_import_kinds(self) -> None:
        """Register the import of meetings."""
        from taizhang.domain.imports.kinds import IMPORT_KINDS
        from taizhang.domain.records.imports import import_kind

        IMPORT_KINDS[import_kind.KIND] = import_kind.build_import_kind()
