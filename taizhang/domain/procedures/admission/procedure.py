"""The procedures of registers in which a step admits somebody to the Party."""

from taizhang.domain.procedures.admission.applicants import is_about_applicants
from taizhang.domain.procedures.admission.person_fields import Values, find_birth_month
from taizhang.domain.procedures.roster.procedure import RosterProcedure
from taizhang.domain.registers.definitions.fields import FieldDefinition
from taizhang.domain.registers.definitions.people import find_changing_step
from taizhang.domain.registers.definitions.register import RegisterDefinition
from taizhang.domain.registers.definitions.steps import Change
from taizhang.kernel.tables.values import KnownDay


class AdmissionProcedure(RosterProcedure):
    """The rules of every admission, also of one whose entries name a person who is stored already."""

    def serves(self, definition: RegisterDefinition) -> bool:
        """Serve a register with a step that `begins` a membership."""
        return find_changing_step(definition, Change.BEGINS) is not None


class ApplicantProcedure(AdmissionProcedure):
    """An admission whose entries describe their applicants, as the supplied one does. It stores them as people."""

    def serves(self, definition: RegisterDefinition) -> bool:
        """Serve an admission that is not kept `of: person`."""
        return is_about_applicants(definition)

    def find_partial_day(self, field: FieldDefinition, values: Values) -> KnownDay | None:
        """Return the month of an applicant's birth, if a list gave no day."""
        return find_birth_month(field, values)
