"""The Django app for procedures. It has no models: those of admission and transfers belong to registers."""

from django.apps import AppConfig


class ProceduresConfig(AppConfig):
    """The app configuration of procedures."""

    name = "taizhang.domain.procedures"
    label = "procedures"

    def ready(self) -> None:
        """Register the procedures, the general ones before those that build on them."""
        from taizhang.domain.procedures import receivers  # noqa: F401
        from taizhang.domain.procedures.admission import papers as admission_papers
        from taizhang.domain.procedures.admission import procedure as admission
        from taizhang.domain.procedures.admission.imports.rules import AdmissionImportRules, ApplicantImportRules
        from taizhang.domain.procedures.roster import procedure as roster
        from taizhang.domain.procedures.transfers import procedure as transfers
        from taizhang.domain.procedures.transfers.imports import TransferImportRules
        from taizhang.domain.procedures.transfers.papers import TransferPaperRules
        from taizhang.domain.registers.procedure import add_part, register_procedure

        register_procedure(roster.RosterProcedure(), roster.RosterEntryRules(), roster.RosterHistoryRules())
        register_procedure(admission.AdmissionProcedure(), admission.AdmissionHistoryRules())
        register_procedure(admission.ApplicantProcedure(), admission.ApplicantEntryRules())
        register_procedure(transfers.TransferProcedure(), transfers.TransferEntryRules())
        register_procedure(admission.AdmissionWithTransfer(), admission.AdmissionWithTransferEntryRules())
        add_part(admission.AdmissionProcedure, AdmissionImportRules())
        add_part(admission.ApplicantProcedure, ApplicantImportRules())
        add_part(transfers.TransferProcedure, TransferImportRules())
        add_part(admission.AdmissionProcedure, admission_papers.AdmissionPaperRules())
        add_part(admission.ApplicantProcedure, admission_papers.ApplicantPaperRules())
        add_part(transfers.TransferProcedure, TransferPaperRules())
        add_part(admission.AdmissionWithTransfer, admission_papers.AdmissionWithTransferPaperRules())
