"""The elections module as a Django app."""

from django.apps import AppConfig


class ElectionsConfig(AppConfig):
    name = "taizhang.modules.elections"
    label = "elections"
    default_auto_field = "django.db.models.BigAutoField"

    def provide_supplied_rules(self) -> None:
        """Register the editions of the regulations on elections."""
        from taizhang.core.editions import register_supplied_rules
        from taizhang.modules.elections import grounds

        register_supplied_rules("elections", grounds.list_supplied_rules)

    def provide_record_sources(self) -> None:
        """Register the records that elections generate."""
        from taizhang.domain.records.sources import register_source
        from taizhang.modules.elections import record_source

        register_source("elections", record_source.build_source())

    def provide_results(self) -> None:
        """Register the outcome that an election duty requires before it counts as met."""
        from taizhang.domain.duties.results import register_result
        from taizhang.modules.elections.results import duty_results

        register_result(duty_results.build_source())

    def provide_watches(self) -> None:
        """Register a `Watch` through which an assigned task can track whether overdue elections have been held."""
        from taizhang.domain.assignments.watches import register_watch
        from taizhang.modules.elections.terms_of_office import watch

        register_watch(watch.build_watch())

    def provide_report_fields(self) -> None:
        """Add the ends of terms of office to the fields of printouts."""
        from taizhang.domain.reports.fields.catalogue import register_fields
        from taizhang.modules.elections.terms_of_office import report_fields

        register_fields("terms", report_fields.build_fields())

    def provide_receivers(self) -> None:
        """Connect the signal receivers, and declare what elections are built on and what a vacancy is."""
        from taizhang.domain.orgs.tree.committees import VACANCIES
        from taizhang.domain.orgs.tree.terms import election_day_changed
        from taizhang.modules.elections import dependants  # noqa: F401
        from taizhang.modules.elections.results import duty_results
        from taizhang.modules.elections.vacancies import continuity

        VACANCIES["elections"] = continuity.committee_continues
        election_day_changed.connect(duty_results.update_election_duties)
