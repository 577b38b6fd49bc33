"""A repeatable random draw.

The sampling frame lists the candidates. A seed gives each of them a ticket, the value by which they are ranked.
"""

from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from hashlib import sha256
from heapq import nsmallest
from typing import NamedTuple

from taizhang.kernel.errors import N_, Refused

DIGITS = 64  # A shorter number is padded with leading zeros.
TAKE = "take"
INSPECTORS = "inspectors"
UNIT = "unit"
OUT = "out"
MOST_TICKETS = 9


def hashing(seed: str) -> Callable[[str], int]:
    """Return a seed's hash function for names: SHA-256(SHA-256(seed) + name)."""
    seed_hash = sha256(sha256(seed.encode()).hexdigest().encode())

    def hashed(name: str) -> int:
        name_hash = seed_hash.copy()
        name_hash.update(name.encode())
        return int.from_bytes(name_hash.digest(), "big")

    return hashed


def numbering(seed: str) -> Callable[[str], str]:
    """Return a function that gives each name its ticket under `seed`: a number between 0 and 1, as sortable text.

    The decimals are the digits of the name's hash in reverse, because the leading digits are not uniform.
    """
    hashed = hashing(seed)
    return lambda name: "0." + str(hashed(name)).zfill(DIGITS)[::-1]


def ticket(seed: str, name: str) -> str:
    """Return the ticket of `name` under `seed`, a pseudo-random number between 0 and 1 as sortable text."""
    return numbering(seed)(name)


def tickets(seed: str, names: Iterable[str]) -> list[tuple[str, str]]:
    """Return a (ticket, name) pair for each distinct name in a draw, the smallest ticket first."""
    number = numbering(seed)
    return sorted((number(name), name) for name in set(names))


def smallest(seed: str, names: Iterable[str], count: int) -> list[str]:
    """Return the `count` names that are drawn, or all if there are fewer.

    They are those with the smallest tickets, which are the values that `seed` gives to the names.
    """
    if count < 0:
        raise Refused(
            N_("You cannot draw {count}."), N_("Enter zero or a positive number."), code="drawing.count", count=count
        )
    return [name for _ticket, name in tickets(seed, names)[:count]]


def first(number: Callable[[str], str], name: str, count: int) -> str:
    """Return the smallest of the `count` lottery tickets (hashes) that `name` has in a draw.

    They are the tickets of `name`, `name#2`, `name#3` and so on.
    """
    own_ticket = number(name)
    return (
        own_ticket
        if count == 1
        else min(own_ticket, *(number(f"{name}#{copy_number}") for copy_number in range(2, count + 1)))
    )


def share(total: int, percent: int) -> int:
    """Return `percent` per cent of `total`, rounded up."""
    return -(-total * percent // 100)


class Unit(NamedTuple):
    """A candidate in a random draw, with its stratum, lottery tickets and barred inspectors."""

    stratum: str
    code: str
    name: str
    tickets: int = 1
    barred: tuple[int, ...] = ()


class Barred(NamedTuple):
    """An entry that is excluded from a draw, with the reason."""

    code: str
    name: str
    because: str


class Drawn(NamedTuple):
    """An entry that was drawn, with its winning ticket and the numbers of the inspectors drawn to visit it."""

    stratum: str
    code: str
    ticket: str
    inspectors: tuple[str, ...]
    name: str

    def __str__(self) -> str:
        return "\t".join([self.stratum, self.code, self.ticket, ",".join(self.inspectors), self.name])


@dataclass(frozen=True, slots=True)
class Frame:
    """The sampling frame of a draw: the entries, how many to take from each stratum, and the inspectors.

    `each` is the number of inspectors who visit each drawn entry.
    """

    takes: Mapping[str, int]
    units: Sequence[Unit]
    out: Sequence[Barred] = ()
    inspectors: Sequence[int] = ()
    each: int = 0

    def text(self) -> str:
        """Return the frame as the tab-separated text that is published. The order of the input does not affect it."""
        _require_once([unit.code for unit in self.units] + [excluded.code for excluded in self.out])
        lines = [_line(TAKE, stratum, count) for stratum, count in sorted(self.takes.items())]
        if self.each:
            lines.append(_line(INSPECTORS, self.each, _numbers(self.inspectors)))
        lines += [
            _line(UNIT, unit.stratum, unit.code, _count(unit), _numbers(unit.barred), unit.name)
            for unit in sorted(self.units)
        ]
        lines += [_line(OUT, excluded.code, excluded.because, excluded.name) for excluded in sorted(self.out)]
        return "".join(lines)

    @classmethod
    def read(cls, text: str) -> Frame:
        """Parse a frame from the published text that `Frame.text` returns."""
        cells: defaultdict[str, list[list[str]]] = defaultdict(list)
        for line in text.split("\n"):
            word, *rest = line.split("\t")
            cells[word].append(rest)
        each, numbers = cells[INSPECTORS][0] if cells[INSPECTORS] else ("0", "")
        units = [
            Unit(stratum, code, name, int(tickets), _listed(barred))
            for stratum, code, tickets, barred, name in cells[UNIT]
        ]
        takes = {stratum: int(count) for stratum, count in cells[TAKE]}
        out = [Barred(code, name, because) for code, because, name in cells[OUT]]
        return cls(takes, units, out, _listed(numbers), int(each))


def draw(text: str, seed: str) -> list[Drawn]:
    """Draw from the published frame `text` under `seed`, taking the smallest tickets of each stratum in order."""
    takes, lines, (team_size, inspectors) = _read_frame(text)
    ticket_of = numbering(seed)
    drawn = []
    for stratum, count in takes.items():
        for unit_ticket, code, rest in _smallest(lines[stratum], count, seed):
            barred, name = rest.split("\t")
            allowed = [inspector for inspector in inspectors if inspector not in barred.split(",")]
            ranked = nsmallest(team_size, ((ticket_of(f"{code}:{inspector}"), inspector) for inspector in allowed))
            team = tuple(inspector for _ticket, inspector in ranked)
            drawn.append(Drawn(stratum, code, unit_ticket, team, name))
    return drawn


def _smallest(units: Sequence[str], count: int, seed: str) -> list[tuple[str, str, str]]:
    """Return (ticket, code, rest of the line) for the `count` candidates in `units` that win a random draw.

    The winners have the smallest tickets, which are the reversed digits of their hashes. For speed, only candidates
    whose hash ends in zeros are compared at first, because their tickets begin with zeros. If these are too few, all
    candidates are compared.
    """
    number = numbering(seed)
    hashed = hashing(seed)

    def numbered(rare: int) -> Iterator[tuple[str, str, str]]:
        for line in units:
            _unit, _stratum, code, tickets, rest = line.split("\t", 4)
            if tickets != "1" or hashed(code) % rare == 0:
                yield first(number, code, int(tickets)), code, rest

    # About ten times `count` units, or more, have a hash divisible by this.
    rare = 10 ** (len(str(len(units) // (10 * max(count, 1)))) - 1)
    found = nsmallest(count, numbered(rare))
    enough = len(found) == count and all(one[0].startswith(f"0.{str(rare)[1:]}") for one in found)
    return found if rare == 1 or enough else nsmallest(count, numbered(1))


def _read_frame(text: str) -> tuple[dict[str, int], Mapping[str, list[str]], tuple[int, list[str]]]:
    """Parse a published frame into the counts to take, the unit lines by stratum, and (team size, inspectors)."""
    takes: dict[str, int] = {}
    lines: defaultdict[str, list[str]] = defaultdict(list)
    going: tuple[int, list[str]] = (0, [])
    for line in text.split("\n"):
        if line.startswith(UNIT):
            lines[line.split("\t", 2)[1]].append(line)
        elif line.startswith(TAKE):
            _take, stratum, count = line.split("\t")
            takes[stratum] = int(count)
        elif line.startswith(INSPECTORS):
            _inspectors, each, numbers = line.split("\t")
            going = int(each), numbers.split(",")
    return takes, lines, going


def _line(*cells: object) -> str:
    """Format one tab-separated line of a frame, replacing white space within a cell by single spaces."""
    return "\t".join(" ".join(str(cell).split()) for cell in cells) + "\n"


def _numbers(numbers: Iterable[int]) -> str:
    return ",".join(map(str, sorted(numbers)))


def _listed(numbers: str) -> tuple[int, ...]:
    return tuple(int(number) for number in numbers.split(",") if number)


def _count(unit: Unit) -> int:
    if 1 <= unit.tickets <= MOST_TICKETS:
        return unit.tickets
    raise Refused(
        N_("{name} cannot have {count} tickets."),
        N_("Enter 1 to {most}. To keep an entry out of the draw, exclude it and give a reason."),
        code="drawing.tickets",
        name=unit.name,
        count=unit.tickets,
        most=MOST_TICKETS,
    )


def _require_once(codes: Sequence[str]) -> None:
    """Refuse a duplicate or empty code, and one with `#`, `:` or white space, which a frame reserves."""
    seen: set[str] = set()
    for code in codes:
        if code in seen or not code or set(code) & set("#:\t\n "):
            raise Refused(
                N_("“{unit}” appears twice in the draw list, or is not a code."),
                N_("List each entry only once, by a code without spaces, # or :."),
                code="drawing.twice",
                unit=code,
            )
        seen.add(code)
