"""Settle rows that a file has more than once: on several sheets one counts, and on one sheet they are refused."""

from collections import defaultdict
from collections.abc import Collection, Iterator, Mapping, Sequence

from django.utils.translation import gettext

from taizhang.core.import_questions import Fault, Question
from taizhang.domain.registers.definitions.register import RegisterDefinition
from taizhang.domain.registers.imports.matching import Identity, Matches, StoredEntries, name_row
from taizhang.domain.registers.imports.periods import read_period
from taizhang.domain.registers.imports.rows import NAMED, EntryReading, EntryRow, Finding
from taizhang.domain.registers.imports.typed_rows import TypedRow
from taizhang.kernel.errors import N_, Refused

SHEET = "sheet"  # the question which one counts


def choose_sheet(
    reading: EntryReading, definition: RegisterDefinition, stored: StoredEntries, assumed: Collection[EntryRow]
) -> tuple[set[TypedRow], list[Finding]]:
    """Return the rows that do not count, as another sheet has them; the sheet of another month is left out whole.

    A row that names no owner, as on a summary, means the row with its key that names one.
    """
    if definition.journal or len(reading.tables) < 2:
        return set(), []
    named = {identity[1]: identity for typed, identity in stored.identities.items() if typed.row not in assumed}
    sheets: defaultdict[Identity, dict[str, TypedRow]] = defaultdict(dict)
    for typed, identity in stored.identities.items():
        sheets[named.get(identity[1], identity) if typed.row in assumed else identity][typed.row.label] = typed
    repeated = [rows for rows in sheets.values() if len(rows) > 1]
    periods = {name: read_period(name) for name in dict.fromkeys(name for rows in repeated for name in rows)}
    latest = sorted(periods, key=lambda name: (periods[name].year or 0, periods[name].month or 0))[::-1]
    chosen = reading.answers.get(SHEET, "")
    order = sorted(latest, key=lambda name: name != chosen)
    passed = {rows[name] for rows in repeated for name in sorted(rows, key=order.index)[1:]}
    whole = {name for name in order[1:] if periods[name].month}
    passed |= {typed for typed in stored.identities if typed.row.label in whole}
    if not repeated or chosen in periods:
        return passed, list(_describe(passed, order))
    text = gettext("The same entries appear on several sheets. Which one counts?")
    example = "、".join(name_row(next(iter(rows.values())).row, definition) for rows in repeated[:NAMED])
    return passed, [Question(SHEET, text, len(repeated), tuple(zip(latest, latest, strict=True)), example=example)]


def _describe(passed: Collection[TypedRow], sheets: Sequence[str]) -> Iterator[str]:
    text = gettext("%(count)s rows of the sheet “%(name)s” are not read, as another sheet counts.")
    counts = {name: sum(typed.row.label == name for typed in passed) for name in sheets}
    return (text % {"count": count, "name": name} for name, count in counts.items() if count)


def find_doubles(definition: RegisterDefinition, stored: StoredEntries, matches: Matches) -> Mapping[TypedRow, Fault]:
    """Return the rows with the key of an earlier one, each with its fault; finished matters leave their key free."""
    first: dict[Identity, TypedRow] = {}
    doubles = {}
    for typed, identity in () if definition.journal else stored.identities.items():
        is_finished = not stored.closing.isdisjoint(typed.steps) or (
            typed in matches and stored.is_finished(matches[typed])
        )
        if not is_finished and first.setdefault(identity, typed) is not typed:
            refused = _double(name_row(typed.row, definition), first[identity].row.number)
            doubles[typed] = typed.row.refuse(definition.key, refused)
    return doubles


def _double(name: str, row: int) -> Refused:
    return Refused(
        N_("“{name}” appears twice in this file, in row {row} too."),
        N_("Leave one of the rows out, or let rows be recognised by a further column."),
        code="registers.twice",
        name=name,
        row=row,
    )
