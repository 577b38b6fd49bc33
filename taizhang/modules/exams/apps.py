"""The exams module as a Django app."""

from django.apps import AppConfig

HOME_TABLES = ("exams_exam",)  # which its lines on homes read


class ExamsConfig(AppConfig):
    """Registers the module, its figure, and its lines on other pages."""

    name = "taizhang.modules.exams"
    label = "exams"
    default_auto_field = "django.db.models.BigAutoField"

    def ready(self) -> None:
        """Register what the module adds."""
        from taizhang.core.editions import register_supplied_rules
        from taizhang.domain.orgs.actions.import_runs import IMPORT_KINDS
        from taizhang.domain.reports.figure_source import Source
        from taizhang.domain.reports.figures import register_figure
        from taizhang.modules.exams import additions, asking, import_kind, measures, supplied
        from taizhang.modules.exams.bank_lookups import find_bank, find_paper, find_question
        from taizhang.web.additions import home_page
        from taizhang.web.history.subject_kinds import PAGE_LOOKUPS
        from taizhang.web.me.cards import register_lines, register_sheets

        IMPORT_KINDS[import_kind.KIND] = import_kind.build_import_kind()
        PAGE_LOOKUPS.update(bank=find_bank, bankquestion=find_question, paper=find_paper)
        source = Source(measures.count_checked_members, measures.find_checked_members)
        register_figure("exam.members", source, call=measures.build_checked_members_url)
        register_supplied_rules("exams", supplied.list_supplied_rules)
        register_lines("exams", additions.list_own_lines, order=30)
        register_sheets("exams", additions.list_own_sheets)
        home_page.register("exams", additions.add_to_home, order=50, reads=HOME_TABLES)
        additions.register_views()
        asking.register()
