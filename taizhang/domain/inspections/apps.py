"""The inspections app."""

from django.apps import AppConfig


class InspectionsConfig(AppConfig):
    name = "taizhang.domain.inspections"
    label = "inspections"
    default_auto_field = "django.db.models.BigAutoField"

    def provide_receivers(self) -> None:
        from taizhang.domain.inspections import dependants  # noqa: F401

    def provide_watches(self) -> None:
        """Register the `Watch` that tracks whether findings were corrected after a document demanded it."""
        from taizhang.domain.assignments.watches import register_watch
        from taizhang.domain.inspections.findings.watch import build_watch

        register_watch(build_watch())
