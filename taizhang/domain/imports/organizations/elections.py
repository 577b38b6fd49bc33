"""Compare the last elections that a list of organisations names with the register."""

from collections.abc import Iterable, Iterator
from datetime import date

from django.utils.translation import gettext

from taizhang.domain.imports.organizations.listed import ListRow
from taizhang.domain.imports.rosters.row_checks import says_day
from taizhang.domain.orgs.plain_detail import month_key

ELECTED_ON = "elected_on"
SHOWN_NAMES = 20


def says_later_election(row: ListRow, known: date | None) -> bool:
    """Check whether a row names an election that the register lacks; an old list must not undo a later one."""
    return _differs(row, known) and (known is None or row.said[ELECTED_ON] > known)


def describe_elections(listed: Iterable[tuple[ListRow, date | None]]) -> Iterator[str]:
    """Say which days of elections are only assumed, and which are not taken; each row comes with the register's."""
    assumed = list[str]()
    earlier = list[str]()
    for row, known in listed:
        if says_later_election(row, known):
            assumed += [row.said["name"]] if row.said[month_key(ELECTED_ON)] else []
        elif _differs(row, known):
            earlier.append(row.said["name"])
    if assumed:
        yield gettext(
            "For %(count)s organisations the last election has a month but no day, so their terms count from the "
            "first of that month: %(names)s. You can enter the exact day on each organisation's page."
        ) % _name_some(assumed)
    if earlier:
        yield gettext(
            "For %(count)s organisations the register has a later election than the list, and keeps it: %(names)s. "
            "If it is wrong, correct it on the organisation's page."
        ) % _name_some(earlier)


def _differs(row: ListRow, known: date | None) -> bool:
    return ELECTED_ON in row.said and not says_day(row.said, ELECTED_ON, known)


def _name_some(names: list[str]) -> dict[str, object]:
    return {"count": len(names), "names": gettext(", ").join(names[:SHOWN_NAMES])}
