"""Join admission and transfers, for an office's own register that has steps of both."""

from taizhang.domain.procedures.admission.applicants import is_about_applicants
from taizhang.domain.procedures.admission.imports.rules import ApplicantImportRules
from taizhang.domain.procedures.admission.papers import ApplicantPaperRules
from taizhang.domain.procedures.admission.procedure import ApplicantEntryRules, ApplicantProcedure
from taizhang.domain.procedures.transfers.imports import TransferImportRules
from taizhang.domain.procedures.transfers.papers import TransferPaperRules
from taizhang.domain.procedures.transfers.procedure import TransferEntryRules, TransferProcedure
from taizhang.domain.procedures.transfers.shapes import is_about_transfers
from taizhang.domain.registers.definitions.register import RegisterDefinition


class AdmissionWithTransfer(TransferProcedure, ApplicantProcedure):
    """Serves an office's own register that both admits its applicants and moves a member."""

    def serves(self, definition: RegisterDefinition) -> bool:
        """Serve a register that needs both procedures."""
        return is_about_applicants(definition) and is_about_transfers(definition)


class JoinedEntryRules(TransferEntryRules, ApplicantEntryRules):
    """The rules of both procedures."""


class JoinedImportRules(TransferImportRules, ApplicantImportRules):
    """The rules of both procedures."""


class JoinedPaperRules(TransferPaperRules, ApplicantPaperRules):
    """The rules of both procedures."""
