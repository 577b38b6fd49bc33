"""The sections of the briefing on an organisation that has others below it.

Organisations are always named in the order of the tree, so that the page ranks nobody.
"""

from collections import Counter, defaultdict
from collections.abc import Iterator, Mapping, Sequence
from datetime import timedelta
from functools import partial
from typing import NamedTuple
from uuid import UUID

from django.db.models import Count, Min, Q
from django.utils.timezone import localdate

from taizhang.domain.archives.briefings.duties import Arrears, list_arrears, mention_last_year, tabulate_duties
from taizhang.domain.archives.briefings.fitting import Enumeration, Part, Section, take_fitting
from taizhang.domain.archives.briefings.scope import BriefingScope
from taizhang.domain.archives.briefings.units import NO_RATE, Standing, describe_lights, read_standings
from taizhang.domain.orgs.models import Placement
from taizhang.domain.orgs.names import REVIEWING
from taizhang.domain.orgs.tree.past_places import find_children_during
from taizhang.domain.reports.fields.printouts import SEPARATOR
from taizhang.domain.reports.typesetting.book import Grid, Text
from taizhang.kernel import trees
from taizhang.kernel.periods import Span, add_years

HEADS = ("党组织", "未登记的事项", "项数", "最早到期")
WIDTHS = (64, 66, 13, 27)
REQUIREMENTS_WIDTH = 17  # The characters of requirements that leave room in their cell for the number of all.
DISTRICT_HEADS = ("单位", "本月完成率", "待审核", "红灯", "逾期未登记的事项", "项数", "最早到期")
DISTRICT_WIDTHS = (50, 19, 13, 10, 42, 10, 26)
DISTRICT_REQUIREMENTS_WIDTH = 9
STANDING_LINES = 7  # The most lines of the paragraph on the units' standing.
PROBATION_NOTICE = timedelta(days=30)


class Unit(NamedTuple):
    """An organisation directly below an office, with the arrears in it. Only a district's units have a standing."""

    name: str
    arrears: Sequence[Arrears]
    standing: Standing | None = None


def list_sections(scope: BriefingScope) -> Iterator[Section]:
    """Yield the sections of an office's briefing."""
    yield Section("基本情况", [_describe_stock(scope)])
    yield Section("组织生活", [Text(_describe_month(scope) + describe_lights(scope)), *tabulate_duties(scope)])
    yield Section("各单位情况" if scope.is_district else "逾期未登记", [_read_behind(scope)])
    if scope.place.kind in REVIEWING:
        yield Section("待审核的活动记录和整改", [Text("".join(_describe_reviews(scope)))])
    yield Section("整改、换届和转正", list(_list_deadlines(scope)))


def _describe_stock(scope: BriefingScope) -> Text:
    codes = ("organizations.branches", "members", "members+probationary")
    scope.load(codes, scope.day)
    branches, members, probationary = (scope.read(code, scope.day).part for code in codes)
    remark = f"（含预备党员{probationary}名）" if probationary else ""
    return Text(f"党支部{branches}个，党员{members}名{remark}。")


def _describe_month(scope: BriefingScope) -> str:
    codes = ("gatherings.held", "gatherings.organizations", "gatherings.attendance")
    scope.load(codes, scope.month)
    held, organizations, attendance = (scope.read(code, scope.month) for code in codes)
    if not held.part:
        return "本月尚未登记活动。"
    rate = "" if attendance.value is None else f"，到会率{attendance.text}"
    return f"本月{organizations.part}个党组织（含党委、党总支）登记活动{held.part}次{rate}。"


def _read_behind(scope: BriefingScope) -> Part:
    arrears = list_arrears(scope)
    by_organization = defaultdict[UUID, list[Arrears]](list)
    for row in arrears:
        by_organization[row.organization_id].append(row)
    named = [Unit(max(rows, key=lambda row: row.since).name, rows) for rows in by_organization.values()]
    lead = f"{_count(arrears)}{mention_last_year(scope, arrears)}。" if arrears else "没有逾期未登记的制度任务。"
    return partial(_print_behind, scope, lead, named, _group_by_unit(scope, arrears))


def _group_by_unit(scope: BriefingScope, arrears: Sequence[Arrears]) -> list[Unit]:
    """Group `arrears` by the organisation directly below the office. A district also lists units that have none."""
    top = scope.place.path
    places = find_children_during(scope.place, Span(scope.year.previous.first, scope.on))
    standings = read_standings(scope, places) if scope.is_district else {}
    by_unit = defaultdict[str, list[Arrears]](list, {path: [] for path in standings})
    for row in arrears:
        by_unit[trees.step_below(trees.rebased(row.path, top), top)].append(row)
    return [
        Unit(_name_group(places.get(path), rows), rows, standings.get(path)) for path, rows in sorted(by_unit.items())
    ]


def _name_group(unit: Placement | None, arrears: Sequence[Arrears]) -> str:
    """Name a unit with the number of organisations in it that are behind. The office's own duties have no unit."""
    if unit is None:
        return arrears[0].name
    if all(row.organization_id == unit.organization_id for row in arrears):
        return unit.short_name
    return f"{unit.short_name}（{_count_organizations(arrears)}个党组织逾期）"


def _print_behind(
    scope: BriefingScope, lead: str, organizations: Sequence[Unit], units: Sequence[Unit], lines: int
) -> Iterator[Text | Grid]:
    """Yield a table of the `organizations` that are behind, or of their `units` if they need more than `lines` rows."""
    if len(organizations) <= lines:
        yield from _print_standings([unit.standing for unit in units if unit.standing], lines)
        yield Text(lead + ("按组织顺序排列。" if organizations else ""))
        if organizations:
            yield _tabulate_arrears(scope, organizations)
        return
    yield Text(lead + "一页列不下，按单位合并，按组织顺序排列。")
    yield (_tabulate_district if scope.is_district else _tabulate_arrears)(scope, units[:lines])
    if others := units[lines:]:
        left_out = [row for unit in others for row in unit.arrears]
        yield Text(f"另有{len(others)}个单位未列出，其中{_count(left_out)}，详见台账。")


def _print_standings(standings: Sequence[Standing], lines: int) -> Iterator[Text]:
    items = []
    for name, rate, waiting, red in standings:
        remarks = "，".join(text for count, text in ((waiting, f"待审核{waiting}项"), (red, f"红灯{red}个")) if count)
        items.append(f"{name}{rate}" + (f"（{remarks}）" if remarks else ""))
    if items:
        yield from Enumeration("本月完成率（按组织顺序）：", items, "个单位", most_lines=STANDING_LINES)(lines)


def _tabulate_arrears(scope: BriefingScope, units: Sequence[Unit]) -> Grid:
    rows = tuple((unit.name, *_write_cells(scope, unit.arrears, REQUIREMENTS_WIDTH)) for unit in units)
    return Grid(HEADS, rows, WIDTHS, left=frozenset({0, 1}))


def _tabulate_district(scope: BriefingScope, units: Sequence[Unit]) -> Grid:
    rows = []
    for name, arrears, standing in units:
        figures = (standing.rate, str(standing.waiting), str(standing.red_lights)) if standing else (NO_RATE,) * 3
        rows.append((name, *figures, *_write_cells(scope, arrears, DISTRICT_REQUIREMENTS_WIDTH)))
    return Grid(DISTRICT_HEADS, tuple(rows), DISTRICT_WIDTHS, left=frozenset({0, 4}))


def _write_cells(scope: BriefingScope, arrears: Sequence[Arrears], width: int) -> tuple[str, str, str]:
    """Return the requirements of `arrears`, their number and their earliest due day."""
    if not arrears:
        return "无", "0", "—"
    counts = Counter[str]()
    for row in arrears:
        counts[row.requirement] += row.number
    return _name_requirements(counts, width), str(counts.total()), scope.name_day(min(row.since for row in arrears))


def _name_requirements(counts: Mapping[str, int], width: int) -> str:
    """Name the requirements that fit into `width` characters, beginning with those that have the most duties."""
    names = sorted(counts, key=lambda name: -counts[name])
    shown = take_fitting(names, width)
    return SEPARATOR.join(shown) + (f"等{len(names)}类" if len(shown) < len(names) else "")


def _count(arrears: Sequence[Arrears]) -> str:
    return f"{_count_organizations(arrears)}个党组织共{sum(row.number for row in arrears)}项逾期未登记"


def _count_organizations(arrears: Sequence[Arrears]) -> int:
    return len({row.organization_id for row in arrears})


def _describe_reviews(scope: BriefingScope) -> Iterator[str]:
    """Yield the sentences on what awaits the office's own decision, and on the records that lower offices review."""
    key = scope.place.organization_id
    is_own = Q(submission__reviewer=key)
    records = scope.select_ever("reviews.waiting").aggregate(
        own=Count("pk", filter=is_own),
        lower=Count("pk", filter=~is_own),
        since=Min("submission__submitted_at", filter=is_own),
    )
    if records["own"]:
        yield f"待本级审核的活动记录{records['own']}条，最早的于{scope.name_day(localdate(records['since']))}提交。"
    else:
        yield "没有待本级审核的活动记录。"
    if corrections := scope.select_ever("findings.waiting").filter(rectification__submission__reviewer=key).count():
        yield f"待本级验收的整改问题{corrections}个。"
    if records["lower"]:
        yield f"另有{records['lower']}条记录待下级党委审核。"


def _list_deadlines(scope: BriefingScope) -> Iterator[Part]:
    yield _read_findings(scope)
    if terms := scope.read_field("terms.text"):
        yield Text(f"换届：{terms}")
    yield _describe_probations(scope)


def _read_findings(scope: BriefingScope) -> Part:
    findings = scope.select_ever("findings.unanswered")
    rows = list(findings.values_list("org_path", "org_name").annotate(Count("pk")).order_by("org_path"))
    if not rows:
        return Text("问题整改：没有超期未整改的问题。")
    lead = f"问题整改：超期未整改{sum(count for _path, _name, count in rows)}个，涉及"
    names = [f"{name}（{count}个）" for _path, name, count in rows]
    return Enumeration(lead, names, "个党组织", most_lines=2)


def _describe_probations(scope: BriefingScope) -> Text:
    """Count the probationary members whose first year has ended or soon will. They are not named."""
    year_ago = add_years(scope.on, -1)
    codes = [f"members+probationary+joined:..{day}" for day in (year_ago, year_ago + PROBATION_NOTICE)]
    scope.load(codes, scope.day)
    ended, ending = (scope.read(code, scope.day) for code in codes)
    unknown = f"另有{ended.unknown}名未登记入党日期。" if ended.unknown else ""
    if not ending.part:
        return Text(f"预备党员转正：{PROBATION_NOTICE.days}天内没有预备期满的。{unknown}")
    return Text(
        f"预备党员转正：入党已满一年的{ended.part}名（含延长预备期的），"
        f"{PROBATION_NOTICE.days}天内满一年的{ending.part - ended.part}名。{unknown}"
    )
