"""Gatherings as rows, and the fields of their records as sources."""

from collections.abc import Callable, Iterator, Sequence
from decimal import Decimal
from operator import attrgetter
from typing import Any

from django.db.models import F
from django.utils.translation import gettext

from taizhang.domain.access.roles import Permission
from taizhang.domain.duties.packs import find_pack
from taizhang.domain.filling.context import Context
from taizhang.domain.filling.sources.counts import ALL_GATHERINGS, Counts
from taizhang.domain.filling.sources.source import Counted, Row, Source, find_headings
from taizhang.domain.records.models import Activity
from taizhang.kernel.filling.fitting import Kind

NOUN = "activity"
COLUMNS = ("pk", "org_path", "title", "held_on", "place", "chair__name", "lecturer", "topics", "institutions")
NUMBERS = ("expected", "present", "attended", "served")
VIEW = (Permission.RECORDS_VIEW,)


def load_gatherings(counts: Counts) -> list[Row]:
    """Load the submitted and approved records of the form's period, the earliest first."""
    keys = list(counts.test_rows(counts.indicators.parse(ALL_GATHERINGS)))
    gatherings = Activity.objects.filter(pk__in=keys).placed(F("held_on"))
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


def _rate(rows: Sequence[Row]) -> Counted:
    present, expected = sum(row.item.present for row in rows), sum(row.item.expected for row in rows)
    return Counted(Decimal(present) / expected if expected else None, NOUN, [row.key for row in rows])
