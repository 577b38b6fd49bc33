"""What a procedure may change about the import of its registers' lists."""

from taizhang.domain.registers.definitions.register import RegisterDefinition
from taizhang.domain.registers.procedure import find_part


class ImportRules:
    """The rules by which a list is imported. A procedure supplies a subclass with `add_part`; it keeps no state."""

    # Set this if a list usually names a branch beside each row. The import then takes such a column for the owners
    # without asking, and offers similar branches for a name that it does not know.
    rows_name_branches = False


def find_import_rules(definition: RegisterDefinition | None) -> ImportRules:
    """Return the rules for the lists of a register, or the plain ones while no register is chosen."""
    return find_part(definition, ImportRules) if definition else ImportRules()
