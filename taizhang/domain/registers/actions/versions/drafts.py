"""Create a register from an uploaded workbook that is waiting as a draft import."""

from taizhang.core.actions import action
from taizhang.core.actor import Actor
from taizhang.core.import_questions import Answers
from taizhang.domain.imports.actions import import_runs
from taizhang.domain.imports.cells import ImportScope
from taizhang.domain.orgs.models import ImportRun
from taizhang.domain.registers.drafting.cost import refuse_over_cap


@action
def convert_workbook(
    *, run: ImportRun, basis: Answers, where: ImportScope, fictional: bool = False, by: Actor
) -> ImportRun:
    """Apply a pending import that creates a new register from an uploaded workbook.

    `basis` holds the register's code, title, founding document and last day, and any document by which it may exceed
    the cap on burden. None of these affects the imported rows.
    """
    waiting = ImportRun.objects.select_for_update().get(pk=run.pk)
    waiting.answers |= basis
    waiting.questions = [question for question in waiting.questions if question["key"] not in basis]
    refuse_over_cap(waiting, by.on)
    waiting.save(update_fields=["answers", "questions"])
    return import_runs.apply_in_transaction(run=waiting, where=where, by=by, fictional=fictional)
