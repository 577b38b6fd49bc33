"""The learning module as a Django app."""

from django.apps import AppConfig


class LearningConfig(AppConfig):
    name = "taizhang.modules.learning"
    label = "learning"
    default_auto_field = "django.db.models.BigAutoField"

    def provide_receivers(self) -> None:
        """Connect the signal receivers, and declare what courses are built on and what they follow."""
        from taizhang.domain.orgs.tree.followers import FOLLOWERS, Follower
        from taizhang.modules.learning import dependants, receivers  # noqa: F401
        from taizhang.modules.learning.actions import restoring

        FOLLOWERS["invitations"] = Follower(restoring.read_invitations, restoring.restore_invitations)

    def provide_facts(self) -> None:
        """Register course attendance as evidence that can meet duties."""
        from taizhang.domain.records.facts import register_facts
        from taizhang.modules.learning import duty_facts

        register_facts(duty_facts.build_source())

    def provide_hours(self) -> None:
        """Register the hours of study that a gathering gives."""
        from taizhang.domain.records.study import register_hours
        from taizhang.modules.learning import hours

        register_hours("learning", hours.count_gathering_hours)

    def provide_report_fields(self) -> None:
        """Add study to the fields of reports."""
        from taizhang.domain.reports.fields.catalogue import register_fields
        from taizhang.modules.learning import reports

        register_fields("study", reports.build_study_fields())

    def provide_scheduled_steps(self) -> None:
        """Declare that this module lists planned courses on the to-do page."""
        from taizhang.domain.registers.turns.turns import register_scheduled_step

        register_scheduled_step("held", "course")
