"""The procedure of registers whose steps change the roster, or whose entries name its members."""

from taizhang.domain.registers.definitions.people import follows_person, list_naming_fields
from taizhang.domain.registers.definitions.register import RegisterDefinition
from taizhang.domain.registers.procedure import Procedure


class RosterProcedure(Procedure):
    """Changes memberships and Party groups when a step says so. Admission and transfers build on it."""

    def serves(self, definition: RegisterDefinition) -> bool:
        """Serve a register that changes the roster, follows one person, or names people who may leave."""
        changes_roster = any(step.membership or step.group for step in definition.steps.values())
        return changes_roster or follows_person(definition) or bool(list_naming_fields(definition))
