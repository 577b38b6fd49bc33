"""The numbers that reports quote about duties, visits and findings, as measures."""

from collections.abc import Iterator, Mapping, Sequence
from functools import cache, partial
from typing import Any

from django.utils.translation import gettext

from taizhang.core.language import localized
from taizhang.domain.access.roles import Permission
from taizhang.domain.filling.context import Context
from taizhang.domain.filling.sources.conditions import OF_GATHERINGS
from taizhang.domain.filling.sources.counts import Measure, count_rows
from taizhang.domain.filling.sources.source import Counted, Row, divide, group_by_place
from taizhang.domain.reports.fields.catalogue import FIELD_GROUPS
from taizhang.domain.reports.fields.offices import DUTY_NOUN, DUTY_PARTS, FINDING_NOUN, VISIT_NOUN, duty_numbers
from taizhang.domain.reports.fields.scope import Scope, find_reported_duties
from taizhang.kernel import trees
from taizhang.kernel.filling.fitting import Kind
from taizhang.kernel.periods import Period

DUTY_RATES = {"rate": "met", "on_time_rate": "on_time"}  # each with what it divides by the duties owed
COUNTED_GROUPS = {"visits": (VISIT_NOUN, Permission.VISITS_VIEW), "findings": (FINDING_NOUN, Permission.FINDINGS_VIEW)}


def list_duty_measures(context: Context) -> Iterator[Measure]:
    """Yield the numbers of duties; those of a period are loaded once for all organisations."""

    @cache
    def load(period: Period) -> Mapping[str, list[Row]]:
        duties = find_reported_duties(context.office.path, period, context.find_known_day(period))
        return group_by_place(Row(duty.key, "", duty.path, duty) for duty in duties)

    for part in DUTY_PARTS:
        yield Measure(
            f"duties.{part}",
            _label("duties", part),
            _define(),
            lambda path, period: load(period)[trees.label(path)],
            partial(_count_duties, part),
            (Permission.DUTIES_VIEW,),
            OF_GATHERINGS,
            kind=Kind.RATE if part in DUTY_RATES else Kind.NUMBER,
            is_added=part not in DUTY_RATES,
            is_dated=True,
        )


def list_supervision_measures(context: Context) -> Iterator[Measure]:
    """Yield the numbers of visits and findings, as the report of each organisation has them."""

    @cache
    def load(group: str, path: str, period: Period) -> Any:
        return FIELD_GROUPS[group].load(
            Scope(context.places[trees.label(path)], period, context.find_known_day(period))
        )

    def find(group: str, part: str, path: str, period: Period) -> list[Row]:
        return [Row(key, "", path, None) for key in load(group, path, period)[part].rows]

    for group, (noun, permission) in COUNTED_GROUPS.items():
        for part in FIELD_GROUPS[group].parts:
            finder, count = partial(find, group, part), partial(count_rows, noun)
            yield Measure(
                f"{group}.{part}", _label(group, part), _define(), finder, count, (permission,), is_dated=True
            )


def _count_duties(part: str, rows: Sequence[Row]) -> Counted:
    numbers = duty_numbers((row.item for row in rows), "")
    keys = numbers[part].rows
    value = divide(len(numbers[DUTY_RATES[part]].rows), len(keys)) if part in DUTY_RATES else len(keys)
    return Counted(value, DUTY_NOUN, keys)


def _label(name: str, part: str) -> str:
    group = FIELD_GROUPS[name]
    zh, en = group.parts[part]
    return localized(zh=f"{group.zh} · {zh}", en=f"{group.en.capitalize()} · {en}")


def _define() -> str:
    return gettext("As in the reports of the organisation, with all below it.")
