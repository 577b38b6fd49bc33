"""Match imported rows to stored entries by their normalised key or, in a journal, by all their values.

`load_entries` gives each row an identity, which is its organisation and key, and loads the entries with the same
identity. `match_entries` then pairs them one to one. A key can recur, because a finished matter may come up again under
the same name, so `_compare` scores each possible pair.

For example, the entry "roof repair" was closed on 3 May, and a row has that name:

- If the row gives 3 May for that step, it is the same matter.
- If the file has a column for the step, but no day agrees, it is a new matter (`OTHER`).
- Without such a column, it is the same matter if all values agree, and otherwise `UNCLEAR`, so the user is asked.
"""

import unicodedata
from collections import defaultdict
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date
from uuid import UUID

from taizhang.domain.registers.calculation.withholding import list_withheld, withhold_decisions
from taizhang.domain.registers.catalogue.year_end import is_past_matter
from taizhang.domain.registers.definitions.fields import PROTECTED
from taizhang.domain.registers.definitions.register import RegisterDefinition
from taizhang.domain.registers.imports.rows import STEP, EntryRow, Matches, TypedRow, Values
from taizhang.domain.registers.imports.tables.columns import is_running_number
from taizhang.domain.registers.models import Entry, StepTaken, is_left_behind
from taizhang.domain.registers.values.keys import JOINT, is_named_by_text, name_entry
from taizhang.domain.registers.values.protected_numbers import mask_written
from taizhang.domain.registers.values.written_texts import field_code, find_content
from taizhang.kernel.identity import mask_numbers
from taizhang.kernel.tables.cells import shown_text
from taizhang.kernel.tables.vocabulary import plain_word

ALIKE = str.maketrans(
    {
        **dict.fromkeys("〔【[", "("),
        **dict.fromkeys("〕】]", ")"),
        **dict.fromkeys("“”‘’'", '"'),
        **dict.fromkeys("—–―－", "-"),
    }
)
# The scores for a row and a finished entry that are different matters, or that may be either.
OTHER = (-1, 0)
UNCLEAR = (0, 0)
IS_PAST = "is_past"  # The annotation that marks entries which stayed in an earlier year's list.

Key = tuple[str, ...]
Identity = tuple[UUID, Key]  # The id of the owning organisation, and the key.


@dataclass(frozen=True, slots=True)
class StoredEntries:
    """The stored entries that imported rows may match, with the steps that those entries have taken."""

    identities: Mapping[TypedRow, Identity]
    found: Mapping[Identity, Sequence[Entry]]
    steps: Mapping[UUID, Mapping[str, date]]
    closing: frozenset[str]  # The codes of the steps that close an entry.
    withheld: frozenset[str]  # The fields that hold an unapproved decision, which a match must not give away.

    def is_finished(self, entry: Entry) -> bool:
        """Return whether `entry` has ended or has taken a closing step."""
        return (
            bool(entry.ending)
            or entry.step in self.closing
            or not self.closing.isdisjoint(self.steps.get(entry.pk, ()))
        )


def normalize_key(text: str) -> str:
    """Normalise a key for comparison, so that （一期） and (一期) are equal, with or without spaces."""
    return plain_word(unicodedata.normalize("NFKC", text)).translate(ALIKE).rstrip("。.;；,，")


def read_key(values: Values, codes: Iterable[str]) -> Key:
    """Return the normalised contents of the fields `codes`, as a key for comparing rows and entries."""
    contents = (find_content(values, code) for code in codes)
    return tuple("" if content is None else normalize_key(str(content)) for content in contents)


def name_row(row: EntryRow, definition: RegisterDefinition) -> str:
    """Return the entry name that an imported row's cells give, with personal numbers masked."""
    cells = ((definition.fields[code], shown_text(row.cells.get(code))) for code in definition.named_by)
    return JOINT.join(
        mask_written(text) if field.type in PROTECTED else mask_numbers(text) for field, text in cells if text
    )


def load_entries(definition: RegisterDefinition, rows: Sequence[TypedRow], on: date) -> StoredEntries:
    """Load the stored entries that have the same organisation and key as one of the imported `rows`."""
    entries = _load_candidates(definition, rows, on)
    withheld = frozenset(code for entry in withhold_decisions(entries, on) for code in list_withheld(entry))
    compared = definition.keys or list_compared_fields(definition, rows, entries)
    codes = [code for code in compared if code in definition.keys or code not in withheld]
    identities = {typed: (typed.place.organization.pk, read_key(typed.values, codes)) for typed in rows}
    # A journal without any comparable field matches nothing. Its empty keys would otherwise all be equal.
    sought = set(identities.values()) if codes else set()
    entries_by_identity: defaultdict[Identity, list[Entry]] = defaultdict(list)
    for entry in entries:
        if (identity := (entry.organization_id, read_key(entry.values, codes))) in sought:
            entries_by_identity[identity].append(entry)
    steps: defaultdict[UUID, dict[str, date]] = defaultdict(dict)
    if definition.steps and entries_by_identity:
        taken = StepTaken.objects.active().filter(
            entry__in=[entry.pk for alike in entries_by_identity.values() for entry in alike]
        )
        for key, step, on in taken.values_list("entry_id", "step", "on"):
            steps[key][step] = on
    closing = frozenset(step.code for step in definition.steps.values() if step.closes)
    return _drop_past_matters(StoredEntries(identities, dict(entries_by_identity), dict(steps), closing, withheld))


def _drop_past_matters(stored: StoredEntries) -> StoredEntries:
    """Return `stored` without the entries that belong to earlier years' lists.

    Such an entry is kept if a matching imported row gives the same day for one of its steps.
    """
    dated = {(identity, *step) for typed, identity in stored.identities.items() for step in typed.steps.items()}
    entries_by_identity: defaultdict[Identity, list[Entry]] = defaultdict(list)
    for identity, entries in stored.found.items():
        for entry in entries:
            steps = stored.steps.get(entry.pk, {}).items()
            if not getattr(entry, IS_PAST) or any((identity, *step) in dated for step in steps):
                entries_by_identity[identity].append(entry)
    return replace(stored, found=dict(entries_by_identity))


def _load_candidates(definition: RegisterDefinition, rows: Sequence[TypedRow], on: date) -> list[Entry]:
    """Load the entries of the organisations that own `rows`, narrowed down by name or period where possible."""
    entries = Entry.objects.of(definition.code).active()
    entries = entries.filter(organization__in={typed.place.organization.pk for typed in rows})
    periods = {typed.values.get(definition.period) for typed in rows}
    if definition.period and None not in periods:
        entries = entries.filter(**{f"values__{definition.period}__in": list(periods)})
    if is_named_by_text(definition) and (named := list(entries.values_list("pk", f"values__{definition.key}"))):
        sought = {read_key(typed.values, definition.keys)[0] for typed in rows}
        entries = entries.filter(pk__in=[pk for pk, name in named if not name or normalize_key(str(name)) in sought])
    marked = entries.annotate(**{IS_PAST: is_past_matter(definition, on)})
    return list(marked.prefetch_related("register").order_by("year", "serial"))


def list_compared_fields(definition: RegisterDefinition, rows: Sequence[TypedRow], entries: Sequence[Entry]) -> Key:
    """Return the fields by which to match the rows of a journal: those in both the file and the stored entries."""
    stored = set(map(field_code, {key for entry in entries for key in entry.values}))
    sent = {
        key for table in {id(typed.row.table): typed.row.table for typed in rows}.values() for key in table.head.columns
    }
    sent.add(definition.period)  # It may have come from the title instead of a column.
    compared = (stored & sent) - {code for typed in rows for code in (*typed.masked, *typed.waiting)}
    fields = definition.typed_fields.values()
    return tuple(field.code for field in fields if field.code in compared and not is_running_number(field.label.zh))


def find_elsewhere(
    definition: RegisterDefinition, rows: Collection[TypedRow], owners: Collection[UUID], on: date
) -> dict[TypedRow, list[Entry]]:
    """Return, for each imported row, the open entries with the same key in the organisations `owners`."""
    if not rows or not owners or definition.journal:
        return {}
    entries_by_key = _index_open_entries(definition, rows, owners, on)
    if not entries_by_key:
        return {}
    namesakes = {}
    for typed in rows:
        if entries := entries_by_key.get(read_key(typed.values, definition.keys)):
            namesakes[typed] = entries
    return namesakes


def _index_open_entries(
    definition: RegisterDefinition, rows: Collection[TypedRow], owners: Collection[UUID], on: date
) -> Mapping[Key, list[Entry]]:
    """Return the open entries of the organisations `owners` that `rows` may match, grouped by normalised key."""
    closing = [step.code for step in definition.steps.values() if step.closes]
    entries = Entry.objects.of(definition.code).active().filter(~is_left_behind(on), organization__in=owners)
    entries = entries.filter(ending="").exclude(step__in=closing)
    # If the name is the key, compare the names first, so that only the matching entries are loaded.
    if is_named_by_text(definition) and (stored_names := set(entries.values_list("name", flat=True))):
        row_names = {normalize_key(name_entry(definition, typed.values)) for typed in rows}
        entries = entries.filter(name__in=[name for name in stored_names if normalize_key(name) in row_names])
    entries_by_key: defaultdict[Key, list[Entry]] = defaultdict(list)
    for entry in entries.prefetch_related("register", "organization"):
        entries_by_key[read_key(entry.values, definition.keys)].append(entry)
    return entries_by_key


def match_entries(
    definition: RegisterDefinition, stored: StoredEntries, preferred: Collection[UUID]
) -> tuple[Matches, list[TypedRow]]:
    """Match imported rows to stored entries, and return the matches with the rows whose match is unclear.

    A row is unclear if it could be either a finished entry or a new case of the same name. If several rows and entries
    share a key, the pairs that agree in most days and values are matched first. In a journal, the `preferred` entries
    are.
    """
    rows: defaultdict[Identity, list[TypedRow]] = defaultdict(list)
    for typed, identity in stored.identities.items():
        if identity in stored.found:
            rows[identity].append(typed)
    matches = Matches()
    if definition.journal:  # Identical rows are counted.
        for identity, equal_rows in rows.items():
            entries = sorted(stored.found[identity], key=lambda entry: entry.pk not in preferred)
            matches.update(zip(equal_rows, entries, strict=False))
        return matches, []
    unclear = []
    taken = set[UUID]()
    for identity, named in rows.items():
        pairs = [(_compare(typed, entry, stored), typed, entry) for typed in named for entry in stored.found[identity]]
        for likeness, typed, entry in sorted(pairs, key=lambda pair: pair[0], reverse=True):
            if typed not in matches and entry.pk not in taken and likeness is not OTHER:
                matches[typed] = entry
                taken.add(entry.pk)
                unclear += [typed] if likeness is UNCLEAR else []
    return matches, unclear


def count_same(typed: TypedRow, entry: Entry, skipped: frozenset[str] = frozenset()) -> tuple[int, int]:
    """Return the number of an imported row's values that equal the entry's, and its total number of values."""
    codes = set(map(field_code, typed.values)) - skipped
    return sum(find_content(typed.values, code) == find_content(entry.values, code) for code in codes), len(codes)


def _compare(typed: TypedRow, entry: Entry, stored: StoredEntries) -> tuple[int, int]:
    """Score the similarity of an imported row and an entry, first by equal step days, then by equal values."""
    taken = stored.steps.get(entry.pk, {})
    days = sum(taken.get(code) == day for code, day in typed.steps.items())
    same, count = count_same(typed, entry, stored.withheld)
    # The 1 ranks every real match above `UNCLEAR` and `OTHER`. The caller recognises those two by identity, so the
    # constants themselves must be returned.
    if days or not stored.is_finished(entry):
        return 1 + days, same
    if any(f"{STEP}{code}" in typed.row.table.head.columns for code in taken):
        return OTHER  # The file has columns for the entry's steps, but the row has other days or none.
    return (1, same) if same == count else UNCLEAR
