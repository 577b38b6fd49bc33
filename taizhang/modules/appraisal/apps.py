"""The appraisal module as a Django app."""

from django.apps import AppConfig


class AppraisalConfig(AppConfig):
    name = "taizhang.modules.appraisal"
    label = "appraisal"
    default_auto_field = "django.db.models.BigAutoField"

    def provide_results(self) -> None:
        """Register grades as the result that appraisal duties need."""
        from taizhang.domain.duties.results import register_result
        from taizhang.modules.appraisal import duty_results

        register_result(duty_results.build_source())

    def provide_receivers(self) -> None:
        """Declare what appraisals are built on."""
        from taizhang.modules.appraisal import dependants  # noqa: F401

    def provide_chapters(self) -> None:
        """Add the appraisal to the work book."""
        from taizhang.domain.archives.books.chapters import register_chapter
        from taizhang.modules.appraisal import book_chapter

        register_chapter("appraisal", book_chapter.build_chapter())
