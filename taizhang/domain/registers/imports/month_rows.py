"""Find the months in a file that the logs of its entries do not have yet, or have with other values."""

from collections import defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import date

from taizhang.domain.registers.actions.steps.takeover import Rows
from taizhang.domain.registers.definitions.register import RegisterDefinition
from taizhang.domain.registers.imports.rows import Matches, TypedRow, Values
from taizhang.domain.registers.logs.changes import LogInput
from taizhang.domain.registers.models import LogRow
from taizhang.domain.registers.values.validation import Stored
from taizhang.domain.registers.values.written_texts import apply_changes, field_code, list_written, select_cell
from taizhang.kernel.tables.vocabulary import says_nothing


@dataclass(frozen=True, slots=True)
class MonthChange:
    """The row of a month as it was, and as it will be."""

    log: str
    first: date
    before: Values
    values: Values


def find_new_months(rows: Sequence[TypedRow], matches: Matches) -> Mapping[TypedRow, Sequence[MonthChange]]:
    """Return the months that change. An empty cell leaves what there is, and a month of dashes makes no row."""
    monthly = [typed for typed in rows if typed.months]
    logs = LogRow.objects.standing().filter(entry__in=[matches[typed].pk for typed in monthly if typed in matches])
    stored = {
        (entry, log, on): values for entry, log, on, values in logs.values_list("entry_id", "log", "on", "values")
    }
    changes: defaultdict[TypedRow, list[MonthChange]] = defaultdict(list)
    for typed in monthly:
        for (log, first), said in typed.months.items():
            before = stored.get((matches[typed].pk, log, first), {}) if typed in matches else {}
            is_blank = all(says_nothing(list_written(said).get(field_code(key), key)) for key in said)
            if not is_blank and (values := apply_changes(before, said)) != before:
                changes[typed].append(MonthChange(log, first, before, values))
    return dict(changes)


def list_log_inputs(definition: RegisterDefinition, changes: Sequence[MonthChange]) -> Rows:
    """Return changed months as the rows to write, by log."""
    inputs: dict[str, list[LogInput]] = {}
    for change in changes:
        cells = {code: select_cell(change.values, code) for code in definition.logs[change.log].typed_fields}
        values = {code: Stored(cell) for code, cell in cells.items() if cell}
        inputs.setdefault(change.log, []).append(LogInput(change.first, values))
    return inputs
