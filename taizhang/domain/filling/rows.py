"""Settle what the rows of a table are, and which of them the form wants."""

from collections import defaultdict
from collections.abc import Mapping, Sequence

from django.utils.translation import gettext

from taizhang.domain.filling.catalogue import GATHERINGS, IS, MEMBERS, OFFICE, ORGANIZATIONS, Catalogue, RowKind
from taizhang.domain.filling.context import Context
from taizhang.domain.filling.days import ask_period
from taizhang.domain.filling.dialogue import NO, YES, Dialogue, Question
from taizhang.domain.filling.parts import Column, Part
from taizhang.domain.filling.proposals import Proposer
from taizhang.domain.filling.sources.people import OUT_OF_SCOPE
from taizhang.domain.filling.sources.places import NUMBER
from taizhang.domain.filling.sources.source import Row, Source
from taizhang.domain.filling.words import get_pattern
from taizhang.domain.indicators.reading.reader import Reader
from taizhang.domain.indicators.terms import AND
from taizhang.domain.orgs.kinds import Level
from taizhang.kernel import trees

ALL = "all"
LEVELS = {"community": "communities", "street": "streets"}  # the rows that a naming column stands for


def choose_row_kind(part: Part, catalogue: Catalogue, reader: Reader, dialogue: Dialogue) -> RowKind | None:
    """Return the kind of row that the user chose or that the headings leave no doubt about; else ask."""
    key = part.key("rows")
    code = OFFICE if part.table is None else dialogue.get(key)
    if code in catalogue.kinds:
        return catalogue.kinds[code]
    compared = (kind for kind in catalogue.kinds.values() if not kind.is_place or kind.code == ORGANIZATIONS)
    known = {kind.code: _recognize(part, Proposer(kind, reader)) for kind in compared}
    if not code and (certain := _find_certain_kind(part, catalogue, known)):
        return catalogue.kinds[certain]
    ranked = sorted(catalogue.kinds.values(), key=lambda kind: _rank(part, kind, known), reverse=True)
    headings = " · ".join(column.slot.title for column in part.columns[:4])
    text = gettext("What does one row of this table stand for?")
    dialogue.ask(Question(key, text, {kind.code: kind.label for kind in ranked}, headings))
    return None


def load_rows(kind: RowKind, context: Context, dialogue: Dialogue) -> Sequence[Row]:
    """Load the rows of a kind. An organisation that has moved away has taken its members and entries along."""
    if not context.may(*kind.permissions):
        text = gettext("You do not have permission to see these rows for all of {office}: {rows}.")
        dialogue.refuse(text.format(office=context.office.short_name, rows=kind.label))
        return []
    if kind.code == GATHERINGS and context.period is None:
        ask_period(context, dialogue)
    rows = kind.load()
    if kind.is_place or kind.code == GATHERINGS or context.day == context.clerk.by.on:
        return rows
    reached = set.intersection(*map(context.find_reached, kind.permissions))
    visible = [row for row in rows if context.places[trees.label(row.path)].organization_id in reached]
    if len(visible) < len(rows):
        text = gettext("Rows left out because their organisation has since moved out of your scope: {count}.")
        dialogue.tell(text.format(count=len(rows) - len(visible)))
    return visible


def filter_rows(part: Part, kind: RowKind, rows: Sequence[Row], dialogue: Dialogue) -> Sequence[Row]:
    """Keep the rows that meet the filters; of several about one fact, any one is enough."""
    prefix = part.key("only", "*").removesuffix("*")
    groups = defaultdict[str, list[Source]](list)
    for key in (key for key, answer in dialogue.answers.items() if answer == YES and key.startswith(prefix)):
        code = key.removeprefix(prefix)
        if test := kind.find(IS + AND + code):
            term = kind.find_term(code)
            groups[term.filters[0].dimension.code if term else code.partition(AND)[0]].append(test)
            part.filters[key] = test.label
    for tests in groups.values():
        results = [{test.read(row) for test in tests} for row in rows]
        if unknown := results.count({None}):
            text = gettext("Rows left out because it is not recorded whether “{filter}” applies to them: {count}.")
            dialogue.tell(text.format(filter=tests[0].label, count=unknown))
        if hidden := results.count({OUT_OF_SCOPE}):
            text = gettext("Rows left out because you may no longer see whether “{filter}” applies to them: {count}.")
            dialogue.tell(text.format(filter=tests[0].label, count=hidden))
        rows = [row for row, result in zip(rows, results, strict=True) if True in result]
    return rows


def ask_about_title(part: Part, kind: RowKind, reader: Reader, dialogue: Dialogue) -> None:
    """Ask whether a title such as 女党员名册 narrows the rows."""
    codes = reader.find_conditions(part.form.title, kind.counted_by) if kind.counted_by else []
    codes += _list_titled_choices(part, kind)
    for code in dict.fromkeys(codes):
        if not kind.is_place and (test := kind.find(IS + AND + code)):
            text = gettext("The title mentions “{filter}”. Should only these be listed?").format(filter=test.label)
            options = {YES: gettext("Only these"), NO: gettext("List all")}
            dialogue.ask(Question(part.key("only", code), text, options))


def select_period(part: Part, kind: RowKind, rows: Sequence[Row], dialogue: Dialogue) -> Sequence[Row]:
    """Ask which list is meant, if a register has one for each of several periods."""
    source = kind.sources.get(kind.period)
    periods = [str(source.read(row)) for row in rows] if source else []
    if source is None or len(set(periods)) < 2:
        return rows
    text = gettext("The register has a list for each “{field}”. Which one is meant?").format(field=source.label)
    options = {period: period for period in reversed(periods)} | {ALL: gettext("List all")}
    answer = dialogue.ask(Question(part.key("list"), text, options))
    return [row for row, period in zip(rows, periods, strict=True) if answer in (period, ALL)]


def _list_titled_choices(part: Part, kind: RowKind) -> list[str]:
    choices = ((source.code, choice) for source in kind.sources.values() for choice in source.choices)
    titled = [(code, choice) for code, choice in choices if len(choice) > 1 and choice in part.form.title]
    words = [choice for _code, choice in titled]
    return [code + AND + choice for code, choice in titled if not any(choice in word != choice for word in words)]


def _rank(part: Part, kind: RowKind, known: Mapping[str, Mapping[str, Column]]) -> tuple[bool, int, bool]:
    """Rank the answers to the question what a row is: by the title, then by the known headings."""
    columns = known.get(kind.code, known[ORGANIZATIONS])
    has_names = any(get_pattern("naming").search(column.slot.title) for column in part.columns)
    is_whole = kind.code == OFFICE and NUMBER not in columns and not has_names
    return bool(_list_titled_choices(part, kind)), len(columns), is_whole


def _recognize(part: Part, proposer: Proposer) -> dict[str, Column]:
    proposals = ((proposer.propose(column.slot.parts).certain, column) for column in part.columns)
    return {code: column for code, column in proposals if code}


def _find_certain_kind(part: Part, catalogue: Catalogue, known: Mapping[str, Mapping[str, Column]]) -> str:
    """Return the kind that has its naming column and explains more headings than any other."""
    named = {code: len(columns) for code, columns in known.items() if columns.keys() & catalogue.kinds[code].naming}
    best = [code for code, count in named.items() if count == max(named.values())]
    if MEMBERS in best:  # A register of people has the same personal columns.
        return "" if get_pattern("other_people").search(part.form.title) else MEMBERS
    if best == [ORGANIZATIONS]:
        return _find_level(part, catalogue, known[ORGANIZATIONS])
    if not best and part.table and len(part.table.rows) == 1 and len(known[ORGANIZATIONS]) == len(part.columns):
        return OFFICE
    return best[0] if len(best) == 1 and named[best[0]] > 1 + (NUMBER in known[best[0]]) else ""


def _find_level(part: Part, catalogue: Catalogue, columns: Mapping[str, Column]) -> str:
    code = next(code for code in catalogue.kinds[ORGANIZATIONS].naming if code in columns)
    slot, rows = columns[code].slot, part.table.rows if part.table else ()
    written = {
        name
        for name in (code, *LEVELS)
        if name in columns and any(part.read((row, columns[name].slot.column)) for row in rows)
    }
    if written and code not in written:  # The sender lists streets, so a column 党支部 may want their number.
        return ""
    if any(get_pattern("branches").search(column.slot.title) for column in _list_unknown_names(part, columns)):
        return ""
    if get_pattern("branches").search(slot.title) or catalogue.context.office.level is Level.BRANCH:
        return "branches"
    return ORGANIZATIONS if written else LEVELS.get(code, "")


def _list_unknown_names(part: Part, known: Mapping[str, Column]) -> list[Column]:
    """List the unknown columns of a table in which no column is known to name the row's own organisation."""
    return [] if "organization" in known else [column for column in part.columns if column not in known.values()]
