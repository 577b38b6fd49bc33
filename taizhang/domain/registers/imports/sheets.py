"""Choose among sheets that hold the same entries, such as one for each month."""

from collections import Counter, defaultdict
from collections.abc import Mapping, Sequence
from datetime import date
from uuid import UUID

from django.utils.translation import gettext

from taizhang.domain.orgs.imports.cells import Question
from taizhang.domain.registers.imports.matching import Matter
from taizhang.domain.registers.imports.months import FileMonth
from taizhang.domain.registers.imports.reading import EntryReading

SHEET = "sheet"  # the question which one counts
NAMED = 3

Identity = tuple[UUID, str]  # the office and the key of an entry


def choose_sheet(matters: Sequence[Matter], reading: EntryReading, today: date) -> list[Matter]:
    """Return the rows without those that another sheet has, too; the latest month comes first.

    A sheet of another month, or one that mostly repeats, is left out as a whole.
    """
    sheets = _list_entries(matters, reading)
    counted = Counter(identity for entries in sheets.values() for identity in entries)
    repeated = [identity for identity, times in counted.items() if times > 1]
    if not repeated:
        return list(matters)
    months = {name: FileMonth.find([name], today) for name, entries in sheets.items() if entries.intersection(repeated)}
    latest = sorted(months, key=lambda name: (months[name].year, months[name].month or 0))[::-1]
    chosen = reading.answers.get(SHEET, "")
    if chosen not in months:
        text = gettext("The same entries appear on several sheets. Which one counts?")
        examples = "、".join(name for _organization, name in repeated[:NAMED])
        reading.ask([Question(SHEET, text, len(repeated), tuple((name, name) for name in latest), example=examples)])
        chosen = latest[0]
    taken, passed_over = set(sheets[chosen]), dict[str, set[Identity]]()
    for name in (name for name in latest if name != chosen):
        entries = sheets[name]
        whole = months[name].month or 2 * len(entries & taken) > min(len(entries), len(sheets[chosen]))
        passed_over[name] = entries if whole else entries & taken
        taken |= entries - passed_over[name]
    return _leave_out(matters, reading, passed_over)


def _list_entries(matters: Sequence[Matter], reading: EntryReading) -> dict[str, set[Identity]]:
    """Return the entries of each sheet; a summary that names no offices means those of the offices' own sheets."""
    sheets: defaultdict[str, set[Identity]] = defaultdict(set)
    for matter in matters:
        sheets[matter.row.table.sheet.name].add(matter.identity)
    home = {matter.identity[0] for matter in matters if matter.place.organization.code == reading.default}
    others = {key: (office, key) for entries in sheets.values() for office, key in entries if office not in home}
    for name, entries in sheets.items():
        named = [key for office, key in entries if office in home and key in others]
        if 2 * len(named) > len(entries):
            sheets[name] = {others.get(key, (office, key)) for office, key in entries}
    return sheets


def _leave_out(
    matters: Sequence[Matter], reading: EntryReading, passed_over: Mapping[str, set[Identity]]
) -> list[Matter]:
    """Return the other rows, and say how many of each sheet do not count."""
    keys = {name: {key for _office, key in entries} for name, entries in passed_over.items() if entries}
    text = gettext("%(count)s rows of the sheet “%(name)s” are not read, as another sheet counts.")
    reading.notes += tuple(text % {"count": len(passed_over[name]), "name": name} for name in keys)

    def is_repeated(matter: Matter) -> bool:
        sheet, names_nobody = matter.row.table.sheet.name, matter.place.organization.code == reading.default
        return matter.identity[1] in keys.get(sheet, ()) and (names_nobody or matter.identity in passed_over[sheet])

    return [matter for matter in matters if not is_repeated(matter)]
