"""The duties in a briefing: their counts by month and year, and those that are overdue. Both agree with the ledger."""

from collections.abc import Iterator, Sequence
from datetime import date
from typing import NamedTuple
from uuid import UUID

from django.db.models import Count, Min, Q

from taizhang.core.cache import cached_as
from taizhang.domain.archives.briefings.scope import BriefingScope
from taizhang.domain.counts.indicators.duties.programme import list_requirements
from taizhang.domain.counts.indicators.duties.subjects import EXPLAINED
from taizhang.domain.duties.measures import find_counted_duties
from taizhang.domain.duties.models.duty import is_within_reach
from taizhang.domain.duties.states import write_state_filter
from taizhang.domain.reports.typesetting.book import Grid, Text
from taizhang.kernel.periods import Period, Span

COLUMNS = {
    "duties.owed": "应完成",
    "duties.met": "已完成",
    "duties.waiting": "待审核",
    "duties.unrecorded": "未登记",
    "duties.overdue": "其中逾期",
    EXPLAINED: "其中未开展",
}
RATE = "duties.rate"
PRINTED_NOTES = ("since", "locked")
LEGEND = "表中为任务项数。“本年累计”计至本月底，另含提前完成的。“未登记”含逾期的、已说明未开展的和尚未到期的。"
OTHERS = "“其他”为存疑、记录失实和免办待确认的任务。"


class Arrears(NamedTuple):
    """The overdue duties of one requirement at one organisation. `since` is the earliest of their due days.

    `name` is the full name, because many branches share a short one such as 第一支部.
    """

    organization_id: UUID
    path: str
    name: str
    requirement: str
    number: int
    since: date


def tabulate_duties(scope: BriefingScope) -> Iterator[Text | Grid]:
    """Yield the table of the duties of last month, this month and the year, with its notes."""
    candidates = (scope.month.previous, scope.month, scope.year)
    # A branch is given no overall rating, here as on its other pages.
    scope.load(COLUMNS if scope.is_branch else (*COLUMNS, RATE), *candidates)
    periods = [period for period in candidates if scope.read("duties.owed", period).part]
    if not periods:
        yield Text("本年尚无应完成的制度任务。")
        return
    columns = {"制度任务": [_name_period(period, scope) for period in periods]}
    columns |= {head: [str(scope.read(code, period).part) for period in periods] for code, head in COLUMNS.items()}
    others = [_count_others(scope, period) for period in periods]
    if any(others):
        columns["其他"] = list(map(str, others))
    if not scope.is_branch:
        columns["完成率"] = [scope.read(RATE, period).text for period in periods]
    yield Grid(tuple(columns), tuple(zip(*columns.values(), strict=True)), tuple(len(head) + 1 for head in columns))
    yield Text(LEGEND + (OTHERS if any(others) else "") + _collect_notes(scope, periods), is_note=True)


def list_arrears(scope: BriefingScope) -> list[Arrears]:
    """List the overdue duties by organisation and requirement, in the order of the tree.

    Those of last year are included while they can still be recorded, so that a briefing in January shows December's.
    """
    path = scope.place.path
    rows = cached_as(("arrears", path, scope.on), lambda: _count_arrears(scope), (path,))
    names = {rule.code: rule.short.zh for rule in list_requirements(scope.printout.catalogue)}
    return [row._replace(requirement=names.get(row.requirement, row.requirement)) for row in rows]


def _count_arrears(scope: BriefingScope) -> list[Arrears]:
    """Count the overdue duties, naming each requirement by its code."""
    on = scope.on
    duties = find_counted_duties(scope.place.path, Span(scope.year.previous.first, on), on=on)
    is_current = Q(due_on__gte=scope.year.first) | is_within_reach(on)
    overdue = duties.filter(is_current, write_state_filter("overdue", on=on)).order_by("org_path", "institution")
    groups = overdue.values_list("organization", "org_path", "org_name", "institution")
    return list(map(Arrears._make, groups.annotate(Count("pk"), Min("due_on"))))


def mention_last_year(scope: BriefingScope, arrears: Sequence[Arrears]) -> str:
    """Return a remark that explains why `arrears` exceed the year's overdue duties, or "" if they do not."""
    earlier = sum(row.number for row in arrears) - scope.read("duties.overdue", scope.year).part
    return f"（含上年仍可补登的{earlier}项）" if earlier > 0 else ""


def _count_others(scope: BriefingScope, period: Period) -> int:
    owed, met, waiting, unrecorded, *_parts = (int(scope.read(code, period).part) for code in COLUMNS)
    return owed - met - waiting - unrecorded


def _name_period(period: Period, scope: BriefingScope) -> str:
    if period == scope.year:
        return "本年累计"
    return f"{'' if period.first.year == scope.on.year else '上年'}{period.first.month}月"


def _collect_notes(scope: BriefingScope, periods: Sequence[Period]) -> str:
    """Join the notes which say that the records began within a period, or that last month is counted as locked."""
    notes = (note for period in periods for note in scope.read("duties.owed", period).notes)
    texts = {note.kind: note.text for note in notes if note.kind in PRINTED_NOTES}
    if "locked" in texts:
        texts["locked"] = "上月已定案，按定案时的记录统计。"
    return "".join(texts.values())
