"""The Django app for procedures. It has no models: those of admission and transfers belong to registers."""

from django.apps import AppConfig


class ProceduresConfig(AppConfig):
    """The app configuration of procedures."""

    name = "taizhang.domain.procedures"
    label = "procedures"

    def ready(self) -> None:
        """Register the procedures, the general ones before those that build on them."""
        from taizhang.domain.procedures import receivers  # noqa: F401
        from taizhang.domain.procedures.admission.imports.rules import AdmissionImportRules, ApplicantImportRules
        from taizhang.domain.procedures.admission.procedure import AdmissionProcedure, ApplicantProcedure
        from taizhang.domain.procedures.roster.procedure import RosterProcedure
        from taizhang.domain.procedures.transfers.imports import TransferImportRules
        from taizhang.domain.procedures.transfers.procedure import TransferProcedure
        from taizhang.domain.registers.procedure import add_part, register_procedure

        register_procedure(RosterProcedure())
        register_procedure(AdmissionProcedure())
        register_procedure(ApplicantProcedure())
        register_procedure(TransferProcedure())
        add_part(AdmissionProcedure, AdmissionImportRules())
        add_part(ApplicantProcedure, ApplicantImportRules())
        add_part(TransferProcedure, TransferImportRules())
