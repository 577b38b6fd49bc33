"""The procedure of registers in which a step moves a member."""

from taizhang.domain.procedures.roster.procedure import RosterProcedure
from taizhang.domain.procedures.transfers.shapes import is_about_transfers
from taizhang.domain.registers.definitions.register import RegisterDefinition


class TransferProcedure(RosterProcedure):
    """A letter sends a member away, and the receipt moves the member on the roster."""

    def serves(self, definition: RegisterDefinition) -> bool:
        """Serve a register with a step that `moves` a member."""
        return is_about_transfers(definition)
