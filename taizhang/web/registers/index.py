"""The data for the list of registers: the user's own registers with what is due in them, and the other registers.

`list_registers` is the entry point. It works in three steps:

1. `_summarize_registers` counts the entries that the user may read, and finds what is due in them. The `Outlook` of an
   entry (`domain/registers/turns/outlook.py`) has its warning light and next deadline.
2. `_build_lines` makes an `IndexLine` for each register, with that summary as its `standing`.
3. `_is_own` sorts each line into the first list, which is ordered by urgency, or leaves it for the second.

A desk is the user's roles in one organisation (`web/ui/desk.py`). An ending is the year-end state of a register, and is
unsettled until an office has chosen to continue, restart or end it. For example, a register that ended on 31 December
is still among the user's own in January while that choice is open.
"""

from collections import Counter, defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from uuid import UUID

from django.db.models import Count

from taizhang.domain.access import policy
from taizhang.domain.orgs.models import Placement
from taizhang.domain.registers.catalogue.sealing import find_sealed_versions
from taizhang.domain.registers.catalogue.year_end import EndingRegister
from taizhang.domain.registers.definitions.register import RegisterDefinition
from taizhang.domain.registers.entries.issuers import find_issuer
from taizhang.domain.registers.models import Entry, Register
from taizhang.domain.registers.turns.outlook import MOST_RANKED, Outlook, is_watched, rank_entries
from taizhang.domain.registers.turns.stored_outlooks import (
    calculate_outlooks,
    exclude_stored,
    read_outlooks,
    select_stored_outlooks,
)
from taizhang.domain.registers.versions.supplied import REPLACED, find_newer_supplied
from taizhang.web.register_lookups import PUBLISH, REVEAL, WRITE, find_readable_entries
from taizhang.web.registers.endings import load_year_ends
from taizhang.web.registers.head_counts import count_people
from taizhang.web.registers.homes import find_home, find_home_url
from taizhang.web.registers.numbers import NAME_OF_A_PERSON
from taizhang.web.ui.desk import DeskView, desks
from taizhang.web.ui.pages import PageRequest, cached_for_user, within


@dataclass(frozen=True, slots=True)
class RegisterSummary:
    """A register's number of entries, how many are overdue or have a warning light, and its next deadline."""

    count: int = 0
    late: int = 0
    red: int = 0
    yellow: int = 0
    upcoming: tuple[UUID, Outlook] | None = None
    people: int = 0  # The number of distinct people, if the entries are people.

    @classmethod
    def of(cls, count: int, outlooks: Mapping[UUID, Outlook], on: date, people: int) -> RegisterSummary:
        """Summarise the `outlooks` of a register's entries on the day `on`."""
        lights = [outlook.light for outlook in outlooks.values()]
        ahead = [(key, outlook) for key, outlook in outlooks.items() if outlook.due_on and not outlook.is_late(on)]
        late = sum(outlook.is_late(on) for outlook in outlooks.values())
        upcoming = min(ahead, key=lambda pair: pair[1].due_on or on, default=None)
        return cls(count, late, lights.count("red"), lights.count("yellow"), upcoming, people)

    @property
    def rank(self) -> tuple[bool, bool, date, int]:
        """A sort key: overdue or red first, then yellow, then by the next deadline, then by the number of entries."""
        due_on = self.upcoming[1].due_on if self.upcoming else None
        return not (self.late or self.red), not self.yellow, due_on or date.max, -self.count


@dataclass(frozen=True, slots=True)
class IndexLine:
    """A line in the list of registers. `closed` means that it holds personal details which the user may not see."""

    register: Register
    standing: RegisterSummary
    closed: bool
    ending: EndingRegister | None
    has_namesake: bool
    home_url: str = ""  # The URL of the module page on which the register is managed, if any.


def counts_people(definition: RegisterDefinition | None) -> bool:
    """Return whether the entries of a register are people."""
    if definition is None:
        return False
    # A register that is not linked to people counts too if its heading field is labelled like a person's name.
    return definition.of_person or NAME_OF_A_PERSON.search(definition.fields[definition.key].label.zh) is not None


def list_registers(request: PageRequest) -> tuple[list[IndexLine], list[IndexLine]]:
    """Return two lists of registers: those that the user's organisations maintain or have entries in, and the others.

    An ended register stays in the first list until an office has chosen to continue, restart or end it. For branch
    users, who cannot act in the other registers, the second list has only those with entries that they can see. An
    empty register is hidden from users who can neither add to it nor publish it.
    """
    lines = _build_lines(request)
    own_desks = desks(request)
    desk_kinds = {desk.place.kind for desk in own_desks}
    is_office = any(desk.view is not DeskView.OWN for desk in own_desks)
    may_publish = policy.may(request.account, PUBLISH, on=request.today)
    writable_kinds = _find_writable_kinds(request)
    own = list[IndexLine]()
    others = list[IndexLine]()
    for line in lines:
        may_add = _is_kept_by(line.register, writable_kinds) and _reaches_area(request, line.register.definition)
        # A closed register only looks empty, because its entries are hidden from this user.
        if not (line.standing.count or line.closed or may_add or may_publish):
            continue
        if _is_own(line, desk_kinds, request.on, may_publish=may_publish):
            own.append(line)
        elif is_office or line.standing.count:
            others.append(line)
    return sorted(own, key=lambda line: line.standing.rank), sorted(others, key=lambda line: -line.standing.count)


def _build_lines(request: PageRequest) -> list[IndexLine]:
    """Build an `IndexLine` for each register that has begun, except replaced ones and empty withdrawn ones."""
    registers = [register for register in Register.objects.begun(request.on) if not _is_gone(register)]
    standings = cached_for_user(request, ("registers",), lambda: _summarize_registers(request, registers))
    closed = () if policy.may(request.account, REVEAL, on=request.today) else find_sealed_versions()
    endings = load_year_ends(request, registers).endings
    titles = Counter(register.title_zh for register in registers)
    return [
        IndexLine(
            register=register,
            standing=standings.get(register.code, RegisterSummary()),
            closed=register.pk in closed,
            ending=endings.get(register.code),
            has_namesake=titles[register.title_zh] > 1,
            home_url=find_home_url(register.code),
        )
        for register in _drop_replaced(request, registers, endings)
    ]


def _is_kept_by(register: Register, kinds: set[str]) -> bool:
    """Check whether organisations of any of these `kinds` maintain the register."""
    # `readable` is None if the stored definition cannot be parsed.
    return register.readable is not None and not kinds.isdisjoint(register.definition.kept_by)


def _reaches_area(request: PageRequest, definition: RegisterDefinition) -> bool:
    """Check whether the user may write at or below the office that has issued a register, if it names one."""
    issuer = find_issuer(definition, request.today)
    return issuer is None or bool(policy.scope(request.account, WRITE, on=request.today).limit_to(issuer.path))


def _is_own(line: IndexLine, desk_kinds: set[str], on: date, *, may_publish: bool) -> bool:
    """Check whether a register belongs in the list of the user's own registers.

    The register must still be in use. In addition, the user must maintain it, be able to see entries in it, or have to
    decide whether it continues after the year's end.
    """
    register = line.register
    if line.closed or register.withdrawn_at is not None:
        return False
    is_unsettled = line.ending is not None and line.ending.is_unsettled
    if on > register.ends_on and not is_unsettled:
        return False
    return _is_kept_by(register, desk_kinds) or line.standing.count > 0 or (is_unsettled and may_publish)


def list_new_versions(request: PageRequest) -> list[tuple[Register, RegisterDefinition]]:
    """List each active register that has a newer built-in version, with that version.

    Empty unless the user may publish.
    """
    if not policy.may(request.account, PUBLISH, on=request.today):
        return []
    latest = Register.objects.begun(date.max).filter(withdrawn_at=None, ends_on__gte=request.today)
    return [
        (register, supplied)
        for register in latest
        if register.readable and (supplied := find_newer_supplied(register.definition, request.today))
    ]


def _drop_replaced(
    request: PageRequest, registers: Sequence[Register], endings: Mapping[str, EndingRegister]
) -> list[Register]:
    """Return `registers` without the replaced ones, except those that still await a year-end choice."""
    unsettled = {code for code, ending in endings.items() if ending.is_unsettled}
    candidates = (register.code for register in registers if register.code in REPLACED)
    # A built-in register counts as replaced only while its successor is active.
    replaced = {code for code in candidates if code not in unsettled and find_home(code, request.on)}
    return [register for register in registers if register.code not in replaced]


def _find_writable_kinds(request: PageRequest) -> set[str]:
    """Return the kinds of the organisations for which the user may add entries."""
    places = within(request, Placement.objects.all(), WRITE)
    return set(places.order_by().values_list("kind", flat=True).distinct())


def _is_gone(register: Register) -> bool:
    """Whether a register was withdrawn and has no entries left."""
    return register.withdrawn_at is not None and not Entry.objects.of(register.code).active().exists()


def _summarize_registers(request: PageRequest, registers: Sequence[Register]) -> dict[str, RegisterSummary]:
    """Summarise each register with visible entries, keyed by its code, in a fixed number of queries."""
    rows = find_readable_entries(request).listed(request.on)
    heads = count_people(filter(None, (register.readable for register in registers)), request.on)
    counted = list(rows.order_by().values_list("register_code").annotate(count=Count("pk"), people=heads))
    counts = {code: count for code, count, _people in counted}
    # Last year's registers are included, because their deadlines continue until an office has rolled them over.
    last_year = request.on.year - 1
    live = (register for register in registers if register.withdrawn_at is None and register.ends_on.year >= last_year)
    watched = (register.code for register in live if register.readable and is_watched(register.definition))
    # Ranking loads the outlook of every entry, so a very large register is only counted.
    ranked = [code for code in watched if 0 < counts.get(code, 0) <= MOST_RANKED]
    entries = rows.filter(register_code__in=ranked)
    keys = defaultdict[str, list[UUID]](list)
    for code, key in entries.values_list("register_code", "pk"):
        keys[code].append(key)
    stored = select_stored_outlooks(ranked if request.on == request.today else [], request.on)
    outlooks = calculate_outlooks(exclude_stored(entries, stored), request.on) | read_outlooks(entries, stored)
    return {
        code: RegisterSummary.of(count, rank_entries(keys[code], outlooks, request.on), request.on, people)
        for code, count, people in counted
    }
