"""Make a register of a workbook: publish the drafted definition and import the rows, or neither."""

from collections.abc import Mapping, Sequence
from typing import Any

from django.utils.translation import gettext

from taizhang.core.actor import Actor
from taizhang.domain.orgs.actions import import_runs
from taizhang.domain.orgs.imports.cells import Answers, ImportScope
from taizhang.domain.orgs.models import ImportRun
from taizhang.domain.registers.actions.publishing import publish_register
from taizhang.domain.registers.actions.withdrawal import withdraw_register
from taizhang.domain.registers.definitions.register import RegisterDefinition
from taizhang.domain.registers.models import Register
from taizhang.kernel.errors import N_, Refused


class RowsRefused(Refused):
    """Rows of a workbook that the drafted register cannot take, each with its heading and the reason."""

    def __init__(self, faults: Sequence[Mapping[str, Any]]) -> None:
        super().__init__(
            N_("{count} cells do not fit, so nothing was saved."),
            N_("Choose another type for their columns, or correct the cells and upload the workbook again."),
            code="registers.rows",
            count=len(faults),
        )
        self.faults = tuple(faults)


def convert_workbook(
    *,
    run: ImportRun,
    definition: RegisterDefinition,
    answers: Answers,
    where: ImportScope,
    fictional: bool = False,
    by: Actor,
) -> Register:
    """Publish a definition with a new code, and import the workbook of a waiting run into it.

    Each step is an action of its own, so that nobody waits while the rows are compared. Where the import has
    questions, the run waits for the answers on its own page.
    """
    given: dict[str, Any] = {"run": run, "where": where, "by": by, "fictional": fictional}
    register = publish_register(definition=definition, by=by)
    run.answers = {}  # what was answered for another register says nothing about this one
    try:
        import_runs.answer(answers={**answers, "register": register.code}, **given)
        if run.refused:
            raise RowsRefused(run.refused)
        if not run.open_questions:
            import_runs.apply_in_transaction(**given)
    except Refused:
        _take_back(register, run, by)
        raise
    return register


def _take_back(register: Register, run: ImportRun, by: Actor) -> None:
    """Withdraw a register that could not take its workbook, which waits for another draft."""
    run.answers, run.refused = {}, []
    run.save()
    withdraw_register(code=register.code, because=gettext("Its workbook did not fit."), by=by)
