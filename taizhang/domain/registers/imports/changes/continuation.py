"""Compare a file with the office's previous import, and ask about missing or renamed entries.

`imports/plan.py` calls these functions after the rows have been matched by their key, in this order:

1. `match_elsewhere` looks in other organisations for new rows that name no organisation.
2. `match_updated` pairs the new rows of a journal with the previous file's entries, if only figures have changed.
3. `find_missing_entries` lists the entries that the previous file had and this one lacks. The office's `Layout`
   remembers that file's columns and entries.
4. `match_renamed` pairs new rows with missing entries of a similar name.
5. `match_edited` pairs the remaining ones if they differ in a single value. `ask_edited` asks about these, and about
   those of step 2.
6. `ask_gone` asks what happens to the entries that are still missing.

For example, if "Riverside Road repairs" is missing and "Riverside Road repair" is new, with the same other values, step
4 asks whether the name was corrected. With "Phase 1" and "Phase 2" it does not, because the numbers differ, but step 5
may.
"""

import unicodedata
from collections.abc import Collection, Iterator, Sequence
from datetime import date
from difflib import SequenceMatcher

from django.db.models import QuerySet
from django.utils.translation import gettext

from taizhang.core.import_questions import Answers, Question
from taizhang.core.statements import bind_keys
from taizhang.domain.registers.catalogue.year_end import is_past_matter
from taizhang.domain.registers.definitions.fields import REFERENCES
from taizhang.domain.registers.definitions.register import RegisterDefinition
from taizhang.domain.registers.definitions.steps import StepDefinition
from taizhang.domain.registers.imports.cells.keepers import Keepers
from taizhang.domain.registers.imports.changes.matches import (
    count_same,
    find_elsewhere,
    name_row,
    normalize_key,
    read_key,
)
from taizhang.domain.registers.imports.changes.updated_columns import FEWEST_SAME, pair_updated_rows
from taizhang.domain.registers.imports.rows import NAMED, NEW, SECTION, EntryReading, Finding, Matches, TypedRow
from taizhang.domain.registers.imports.rules import find_import_rules
from taizhang.domain.registers.imports.tables.periods import PERIOD
from taizhang.domain.registers.models import Entry, Layout
from taizhang.domain.registers.values.written_texts import is_given, is_same, print_cell
from taizhang.kernel.errors import N_, Refused
from taizhang.kernel.identity import mask_numbers
from taizhang.kernel.tables.cells import shown_text

# The keys of the questions.
GONE = "gone"
NAMES = "names"
EDITED = "edited"
AGAIN = "again"
ELSEWHERE = "elsewhere"
KEEP = "keep"
REMOVE = "remove"
FINISH = "finish"
SAME = "same"
LIKENESS = 0.75  # The similarity from which two names may be the same entry.
MOST_PAIRS = 10_000
WHOLE_LIST = 0.75  # The share of the previous file's columns from which a file counts as the whole list.


def find_missing_entries(
    reading: EntryReading, definition: RegisterDefinition, layout: Layout | None, matches: Matches
) -> list[Entry]:
    """Return the open entries that were in the previously imported file for the same period, but not in this file.

    The result is empty if this file matches none of the earlier file's entries, because it is then a different list. It
    is also empty if this file has far fewer columns, because it then holds only corrections.
    """
    if layout is None or not matches or _has_fewer_columns(reading, definition, layout):
        return []
    present = list(matches.values())
    entries = _find_open_entries(definition, reading.today)
    if definition.period:
        gone = _list_missing_from_periods(entries, present, definition.period)
    else:
        gone = _list_missing_from_file(entries, present, definition, layout)
    hidden = _read_hidden_names(reading, definition)
    if not hidden:
        return gone
    field = definition.fields[definition.key]
    return [entry for entry in gone if normalize_key(print_cell(field, entry.values)) not in hidden]


def _has_fewer_columns(reading: EntryReading, definition: RegisterDefinition, layout: Layout) -> bool:
    """Return whether a file has far fewer columns than the last one, such as only names and new amounts."""
    # These may have stood in the title or in lines between the rows.
    outside = {definition.period, PERIOD, SECTION} - {""}
    before = [title for title, key, *_unit in layout.columns if title and key not in outside]
    now = [title for title in reading.tables[0].head.titles if title]
    return len(now) < WHOLE_LIST * len(before)


def _find_open_entries(definition: RegisterDefinition, today: date) -> QuerySet[Entry]:
    entries = Entry.objects.of(definition.code).active().prefetch_related("register").order_by("year", "serial")
    closing = [step.code for step in definition.steps.values() if step.closes]
    return entries.filter(ending="").exclude(step__in=closing).exclude(is_past_matter(definition, today))


def _list_missing_from_periods(entries: QuerySet[Entry], present: Sequence[Entry], period_code: str) -> list[Entry]:
    """Return the entries missing from the file, considering only the organisations and periods that it covers.

    For example, a street's list for June says nothing about May.
    """
    lists = {(entry.organization_id, entry.values.get(period_code)) for entry in present}
    owners = {owner for owner, _period in lists}
    periods = [period for _owner, period in lists if period]
    missing = entries.exclude(pk__in={entry.pk for entry in present})
    candidates = missing.filter(organization__in=owners, **{f"values__{period_code}__in": periods})
    return [entry for entry in candidates if (entry.organization_id, entry.values[period_code]) in lists]


def _list_missing_from_file(
    entries: QuerySet[Entry], present: Sequence[Entry], definition: RegisterDefinition, layout: Layout
) -> list[Entry]:
    """Return the entries that were imported together with the `present` ones, but are missing from this file."""
    keys = {entry.pk for entry in present}
    if not keys.isdisjoint(layout.entries):
        return list(entries.filter(pk__in=set(layout.entries) - keys))
    if not definition.journal:
        return []
    # The file corrects an older import than the last one. All rows of that import were added at the same moment.
    owners = {entry.organization_id for entry in present}
    together = entries.filter(organization__in=owners, added_at__in={entry.added_at for entry in present})
    return [entry for entry in together if entry.pk not in keys]


def _read_hidden_names(reading: EntryReading, definition: RegisterDefinition) -> set[str]:
    """Return the normalised names in rows hidden by a spreadsheet filter, which do not count as missing."""
    columns = ((table, at) for table in reading.tables for at in table.head.columns.get(definition.key, ()))
    names = [
        shown_text(cell)
        for table, at in columns
        for row in table.hidden
        for cell in table.sheet.rows[row - 1][at : at + 1]
    ]
    return {normalize_key(text) for name in names for text in (name, mask_numbers(name))}


def ask_gone(answers: Answers, definition: RegisterDefinition, gone: Sequence[Entry]) -> Iterator[Question]:
    """Yield the question whether to keep, remove or finish the entries `gone`, which are missing from the file."""
    text = gettext("%(count)s entries from the last file are missing from this one. What should happen to them?")
    options = [(KEEP, gettext("Keep them")), (REMOVE, gettext("Remove them from the register"))]
    if step := find_last_step(definition):
        options.append((FINISH, gettext("They are finished: %(step)s today") % {"step": step.label.zh}))
    return _ask(answers, GONE, text, options, [entry.name for entry in gone])


def find_last_step(definition: RegisterDefinition) -> StepDefinition | None:
    """Return a step with which an import can close the entries that are missing from the file, or None.

    The step must have no review, no condition and no effect on membership.
    """
    if not find_import_rules(definition).may_close_missing:
        return None
    steps = (step for step in definition.steps.values() if step.closes)
    return next((step for step in steps if not (step.review or step.membership or step.requires)), None)


def match_elsewhere(
    reading: EntryReading, definition: RegisterDefinition, rows: Collection[TypedRow], keepers: Keepers
) -> tuple[Matches, list[Finding]]:
    """Match imported rows that name no organisation to entries of the same name in other organisations.

    Return the matches and any questions or faults. The matches are empty until the user has confirmed them.
    """
    answers = reading.answers
    owners = {owner.key: owner for owner in keepers.by_code.values() if owner.key and owner is not keepers.home}
    namesakes = {} if answers.get(ELSEWHERE) == NEW else find_elsewhere(definition, rows, owners, reading.today)
    matches = {typed: entries[0] for typed, entries in namesakes.items() if len(entries) == 1}
    if answers.get(ELSEWHERE) == SAME:
        return matches, [
            typed.row.refuse(definition.key, _several(entries))
            for typed, entries in namesakes.items()
            if len(entries) > 1
        ]
    text = gettext("%(count)s rows name no organisation, and others have entries of the same name. Are they the same?")
    options = ((SAME, gettext("Yes, update those entries")), (NEW, gettext("No, these are new entries")))
    examples = [f"{entries[0].name}（{owners[entries[0].organization_id].name}）" for entries in namesakes.values()]
    return {}, [*_ask(answers, ELSEWHERE, text, options, examples)]


def _several(entries: Sequence[Entry]) -> Refused:
    return Refused(
        N_("{count} organisations have an entry “{name}”."),
        N_("Add a column 所属组织 that says which one is meant."),
        code="registers.place-ambiguous",
        count=len(entries),
        name=entries[0].name,
    )


def match_renamed(
    answers: Answers, definition: RegisterDefinition, new: Sequence[TypedRow], gone: Sequence[Entry]
) -> tuple[Matches, list[Finding]]:
    """Match new rows with similarly named entries that are missing from the file, and ask for confirmation.

    Return the matches and the question. The matches apply unless the user answers no.
    """
    if definition.of_person or definition.journal or answers.get(NAMES) == NEW:
        return {}, []
    if not gone or len(new) * len(gone) > MOST_PAIRS:
        return {}, []
    pairs = _pair_by_similar_name(definition, new, gone)
    text = gettext("%(count)s rows resemble entries that are missing from this file. Are they the same?")
    options = ((SAME, gettext("Yes, the name was corrected")), (NEW, gettext("No, these are new entries")))
    examples = [f"{entry.name} → {name_row(typed.row, definition)}" for typed, entry in pairs.items()]
    return pairs, [*_ask(answers, NAMES, text, options, examples)]


def _pair_by_similar_name(
    definition: RegisterDefinition, rows: Sequence[TypedRow], entries: Sequence[Entry]
) -> Matches:
    """Pair each row with its organisation's most similarly named entry, if most of their values agree too."""
    pairs = Matches()
    unpaired = {entry: "|".join(read_key(entry.values, definition.keys)) for entry in entries}
    for typed in rows:
        name = "|".join(read_key(typed.values, definition.keys))
        owner = typed.place.organization.pk
        likeness = {
            entry: _compare_names(name, other) for entry, other in unpaired.items() if entry.organization_id == owner
        }
        closest = max(likeness, key=likeness.__getitem__, default=None)
        if closest and likeness[closest] >= LIKENESS and _mostly_agree(typed, closest):
            pairs[typed] = closest
            del unpaired[closest]
    return pairs


def match_updated(
    reading: EntryReading,
    definition: RegisterDefinition,
    layout: Layout | None,
    new: Sequence[TypedRow],
    matches: Matches,
) -> Matches:
    """Match the `new` rows of a journal to the entries of their period, or of the last file, that they update."""
    if not (definition.journal and layout and new) or _adds_edited_rows(reading.answers):
        return {}
    candidates = _find_open_entries(definition, reading.today)
    if definition.period:
        periods = {typed.values[definition.period] for typed in new if definition.period in typed.values}
        owners = {typed.place.organization.pk for typed in new}
        candidates = candidates.filter(organization__in=owners, **{f"values__{definition.period}__in": list(periods)})
    elif matches and {entry.pk for entry in matches.values()}.isdisjoint(layout.entries):
        # The file corrects an older import than the last one, whose rows were all added at the same moment.
        candidates = candidates.filter(added_at__in={entry.added_at for entry in matches.values()})
    else:
        candidates = candidates.filter(pk__in=bind_keys(layout.entries))
    entries = list(candidates.exclude(pk__in=bind_keys([entry.pk for entry in matches.values()])))
    return pair_updated_rows(definition, new, entries) if entries else {}


def match_edited(
    answers: Answers, definition: RegisterDefinition, new: Sequence[TypedRow], gone: Sequence[Entry]
) -> Matches:
    """Match new rows to entries missing from the file that differ in only one value.

    This detects a corrected row of a journal, or an entry with a completely new name.
    """
    if definition.of_person or _adds_edited_rows(answers) or len(new) * len(gone) > MOST_PAIRS:
        return {}
    pairs = Matches()
    left = list(gone)
    for typed in new:
        alike = [entry for entry in left if _differ_in_one_value(typed, entry, definition)]
        if len(alike) == 1:
            pairs[typed] = alike[0]
            left.remove(alike[0])
    return pairs


def _adds_edited_rows(answers: Answers) -> bool:
    """Return whether the user takes edited rows for new entries, if only by removing or finishing the missing ones."""
    answer = answers.get(EDITED)
    return answer == NEW or (not answer and answers.get(GONE) in (REMOVE, FINISH))


def ask_edited(answers: Answers, definition: RegisterDefinition, pairs: Matches) -> Iterator[Question]:
    """Ask whether the rows in `pairs` are new versions of their entries."""
    text = gettext("%(count)s rows differ only a little from entries that this file lacks. Are they the same?")
    options = ((SAME, gettext("Yes, update those entries")), (NEW, gettext("No, these are new entries")))
    examples = [_describe_edit(typed, entry, definition) for typed, entry in pairs.items()]
    return _ask(answers, EDITED, text, options, examples)


def _describe_edit(typed: TypedRow, entry: Entry, definition: RegisterDefinition) -> str:
    """Return the entry's name with the first value that the row changes, except a decision, which may be secret."""
    for code, field in definition.typed_fields.items():
        is_printable = field.type not in REFERENCES and is_given(typed.values, code)
        if is_printable and code not in definition.decided_codes and not is_same(entry.values, typed.values, code):
            change = f"{print_cell(field, entry.values)} → {print_cell(field, typed.values)}"
            return f"{entry.name} · {field.label.zh}: {change}"
    return f"{entry.name} → {name_row(typed.row, definition)}"


def _differ_in_one_value(typed: TypedRow, entry: Entry, definition: RegisterDefinition) -> bool:
    """Return whether a row and an entry of the same organisation and period differ in at most one value.

    They must also share `FEWEST_SAME` values besides the period.
    """
    is_of_same_list = entry.organization_id == typed.place.organization.pk and (
        not definition.period or is_same(typed.values, entry.values, definition.period)
    )
    same, count = count_same(typed, entry)
    return is_of_same_list and same >= max(count - 1, FEWEST_SAME + bool(definition.period))


def _compare_names(name: str, other: str) -> float:
    """Return the similarity of two names from 0 to 1. Names that contain different numbers score 0."""
    digits = [[unicodedata.numeric(sign) for sign in text if sign.isnumeric()] for text in (name, other)]
    return SequenceMatcher(None, name, other).ratio() if digits[0] == digits[1] else 0


def _mostly_agree(typed: TypedRow, entry: Entry) -> bool:
    same, count = count_same(typed, entry)
    return 2 * same >= max(count - 1, 1)  # One value is subtracted for the name, which is known to differ.


def ask_unclear(answers: Answers, definition: RegisterDefinition, unclear: Sequence[TypedRow]) -> Iterator[Question]:
    """Ask whether imported rows that repeat a finished entry, or one of an earlier period's file, are new entries."""
    text = gettext("%(count)s rows resemble entries that are finished or came with an earlier list. What are they?")
    options = ((NEW, gettext("New entries")), (SAME, gettext("The same entries")))
    return _ask(answers, AGAIN, text, options, [name_row(typed.row, definition) for typed in unclear])


def _ask(
    answers: Answers, key: str, text: str, options: Sequence[tuple[str, str]], cases: Sequence[str]
) -> Iterator[Question]:
    """Yield the question `key` with examples from `cases`, unless there are none or it is already answered.

    If the first option is to keep the existing data, it is the default answer.
    """
    if cases and answers.get(key) not in dict(options):
        usual = KEEP if options[0][0] == KEEP else ""
        example = mask_numbers("；".join(cases[:NAMED]))
        yield Question(key, text % {"count": len(cases)}, len(cases), tuple(options), example=example, usual=usual)
