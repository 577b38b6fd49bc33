"""Gatherings as rows, as sources and as measures. They are those that reports count."""

from collections.abc import Callable, Iterator, Sequence
from functools import cache, partial
from operator import attrgetter
from typing import Any

from django.utils.translation import gettext

from taizhang.domain.access.roles import Permission
from taizhang.domain.duties.packs import find_pack
from taizhang.domain.filling.context import Context
from taizhang.domain.filling.sources.conditions import OF_GATHERINGS
from taizhang.domain.filling.sources.counts import Measure, count_rows
from taizhang.domain.filling.sources.source import Counted, Row, Source, divide, find_headings, group_by_place
from taizhang.domain.reports.fields.offices import ACTIVITY_NOUN, find_gatherings
from taizhang.domain.reports.fields.scope import Scope
from taizhang.kernel import trees
from taizhang.kernel.filling.fitting import Kind
from taizhang.kernel.periods import Period

COLUMNS = ("pk", "org_path", "title", "held_on", "place", "chair__name", "lecturer", "topics", "institutions")
NUMBERS = ("expected", "present", "attended", "served")
VIEW = (Permission.RECORDS_VIEW,)


def load_gatherings(context: Context, period: Period) -> list[Row]:
    """Load the submitted and approved gatherings of a period, the earliest first."""
    scope = Scope(context.office, period, context.find_known_day(period))
    gatherings = find_gatherings(scope).filter(held_on__lte=context.day)
    rows: Any = gatherings.order_by("held_on", "pk").values_list(*COLUMNS, *NUMBERS, named=True)
    return [Row(row.pk, row.title, row.org_path, row) for row in rows]


def list_gathering_sources(context: Context) -> Iterator[Source]:
    """Yield the fields of a gathering."""
    pack = find_pack(context.day)
    names = {rule.code: rule.short.zh for rule in pack.institutions} if pack else {}

    def name_requirements(row: Row) -> str:
        return "、".join(names.get(code, code) for code in row.item.institutions)

    readers: dict[str, tuple[str, Kind, Callable[[Row], Any]]] = {
        "title": (gettext("Title"), Kind.TEXT, attrgetter("name")),
        "held_on": (gettext("Held on"), Kind.DAY, attrgetter("item.held_on")),
        "institutions": (gettext("Institution"), Kind.TEXT, name_requirements),
        "place": (gettext("Place"), Kind.TEXT, lambda row: row.item.place or None),
        "chair": (gettext("Chair"), Kind.TEXT, attrgetter("item.chair__name")),
        "lecturer": (gettext("Lecturer"), Kind.TEXT, attrgetter("item.lecturer")),
        "topics": (gettext("Topics"), Kind.TEXT, lambda row: "；".join(row.item.topics) or None),
        "expected": (gettext("Expected"), Kind.NUMBER, attrgetter("item.expected")),
        "present": (gettext("Present"), Kind.NUMBER, attrgetter("item.present")),
        "absent": (gettext("Absent"), Kind.NUMBER, lambda row: row.item.expected - row.item.present),
        "attended": (gettext("All who came, expected or not"), Kind.NUMBER, attrgetter("item.attended")),
        "served": (gettext("Residents served"), Kind.NUMBER, attrgetter("item.served")),
        "attendance": (gettext("Attendance rate"), Kind.RATE, lambda row: _rate([row])),
    }
    definition = gettext("From the record of the gathering.")
    for code, (label, kind, read) in readers.items():
        totals: dict[str, Any] = {"is_added": kind is Kind.NUMBER, "combine": _rate if kind is Kind.RATE else None}
        yield Source(code, label, definition, read, kind, permissions=VIEW, **totals, **find_headings(code))


def list_gathering_measures(context: Context) -> Iterator[Measure]:
    """Yield how many gatherings were held, and who came to them."""
    gatherings = cache(lambda period: group_by_place(load_gatherings(context, period)))
    build = partial(
        Measure,
        definition=gettext("Submitted and approved gatherings of the organisation and of all below it."),
        find=lambda path, period: gatherings(period)[trees.label(path)],
        permissions=VIEW,
        subject=OF_GATHERINGS,
        is_dated=True,
    )
    yield build("gatherings.held", gettext("Number of gatherings"), calculate=partial(count_rows, ACTIVITY_NOUN))
    yield build("gatherings.present", gettext("Attendances of those expected"), calculate=partial(_add, "present"))
    yield build("gatherings.attended", gettext("All attendances"), calculate=partial(_add, "attended"))
    yield build("gatherings.attendance", gettext("Attendance rate"), calculate=_rate, kind=Kind.RATE, is_added=False)


def _add(column: str, rows: Sequence[Row]) -> Counted:
    return count_rows(ACTIVITY_NOUN, rows)._replace(value=sum(getattr(row.item, column) for row in rows))


def _rate(rows: Sequence[Row]) -> Counted:
    present, expected = sum(row.item.present for row in rows), sum(row.item.expected for row in rows)
    return count_rows(ACTIVITY_NOUN, rows)._replace(value=divide(present, expected))
