"""The Django app for registers."""

from django.apps import AppConfig


class RegistersConfig(AppConfig):
    name = "taizhang.domain.registers"
    label = "registers"
    default_auto_field = "django.db.models.BigAutoField"

    def provide_receivers(self) -> None:
        """Connect the signal receivers, and declare what steps are built on."""
        from taizhang.domain.registers import dependants, receivers  # noqa: F401

    def provide_report_fields(self) -> None:
        """Add registers to the fields of reports."""
        from taizhang.domain.registers.indicators.report_fields import NAME, build_register_fields, build_year_fields
        from taizhang.domain.reports.fields.catalogue import register_fields

        register_fields(NAME, build_register_fields())
        for name, group in build_year_fields().items():
            register_fields(name, group)

    def provide_figures(self) -> None:
        """Register the figures that published registers define."""
        from taizhang.domain.registers.indicators.measures import find_figure_sources
        from taizhang.domain.reports.figures import SUPPLIERS

        SUPPLIERS.append(find_figure_sources)

    def provide_import_kinds(self) -> None:
        """Register the import of register entries."""
        from taizhang.domain.imports.kinds import IMPORT_KINDS
        from taizhang.domain.registers.drafting.conversion import build_import_kind

        kind = build_import_kind()
        IMPORT_KINDS[kind.key] = kind

    def provide_facts(self) -> None:
        """Register the steps and log rows of register entries as evidence that can fulfil duties."""
        from taizhang.domain.records.facts import register_facts
        from taizhang.domain.registers.steps.duty_facts import build_sources

        for source in build_sources():
            register_facts(source)
