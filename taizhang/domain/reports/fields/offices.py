"""Calculate the fields of office reports: duties, gatherings, results, supervision and key items."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Iterable, Mapping, Sequence
from datetime import date, datetime
from itertools import groupby
from typing import Any
from uuid import UUID

from django.db.models import Q
from django.db.models.functions import TruncDate

from taizhang.core.days import end_of_day
from taizhang.domain.assessments.models import Assessment, Result, ResultQuerySet
from taizhang.domain.assessments.schemes import load_scheme_file
from taizhang.domain.duties.measures import trend
from taizhang.domain.inspections.findings.models import FindingQuerySet
from taizhang.domain.inspections.models import Finding, RoundKind, Visit
from taizhang.domain.orgs.models import Placement
from taizhang.domain.orgs.past_places import find_children_during
from taizhang.domain.records.models import Activity, ActivityQuerySet
from taizhang.domain.reports.fields.scope import (
    DOCUMENT_LANGUAGE,
    CountedNumber,
    FieldValues,
    ReportedDuty,
    Scope,
    count_rows,
    rate_of_rows,
)
from taizhang.domain.reports.models import KeyItem
from taizhang.domain.reports.typesetting.document import Chart
from taizhang.kernel.errors import N_, Refused
from taizhang.kernel.measures import Measure
from taizhang.kernel.periods import Span
from taizhang.kernel.trees import above, parent, rebased, step_below
from taizhang.kernel.workflow import State

DUTY_NOUN = "duty"
DUTY_PARTS = {
    "owed": ("应完成", "owed"),
    "met": ("已完成", "met"),
    "rate": ("完成率", "completion"),
    "on_time": ("按期完成", "met in time"),
    "on_time_rate": ("按期率", "met in time, rate"),
    "overdue": ("逾期未完成", "overdue"),
    "waived": ("免办", "waived"),
}
ACTIVITY_NOUN = "activity"
MOST_LATEST = 5  # gatherings listed by title
RESULT_NOUN = "result"
VISIT_NOUN, FINDING_NOUN = "visit", "finding"
_CLOSED = ("rectification__submission__state", "rectification__submission__decided_at")
VISIT_KINDS = {RoundKind.REGULAR: "定期督查", RoundKind.RANDOM: "随机抽查", RoundKind.UNANNOUNCED: "走访暗查"}


def duty_numbers(found: Iterable[ReportedDuty], whose: str) -> dict[str, CountedNumber]:
    """Calculate duty statistics."""
    found = tuple(found)
    counting = [duty for duty in found if not duty.waived]
    keys = [duty.key for duty in counting]
    done, in_time = [duty.key for duty in counting if duty.done], [duty.key for duty in counting if duty.in_time]
    what = {name: f"{whose}：{zh}" for name, (zh, _en) in DUTY_PARTS.items()}
    return {
        "owed": count_rows(what["owed"], DUTY_NOUN, keys),
        "met": count_rows(what["met"], DUTY_NOUN, done),
        "rate": rate_of_rows(what["rate"], DUTY_NOUN, len(done), keys),
        "on_time": count_rows(what["on_time"], DUTY_NOUN, in_time),
        "on_time_rate": rate_of_rows(what["on_time_rate"], DUTY_NOUN, len(in_time), keys),
        "overdue": count_rows(what["overdue"], DUTY_NOUN, [duty.key for duty in counting if duty.overdue]),
        "waived": count_rows(what["waived"], DUTY_NOUN, [duty.key for duty in found if duty.waived]),
    }


def all_duties(scope: Scope) -> FieldValues:
    """All duties together."""
    return duty_numbers(scope.duties, "制度事项")


def duties_by_institution(scope: Scope) -> Sequence[FieldValues]:
    """Return a line for each institution with duties."""
    names = {rule.code: rule.name.zh for rule in scope.pack.institutions} if scope.pack else {}
    return _duty_lines(scope, names, lambda duty: duty.institution)


def duties_by_category(scope: Scope) -> Sequence[FieldValues]:
    """Return a line for each category of organisations with duties."""
    names = {category.code: category.name.zh for category in scope.pack.categories} if scope.pack else {}
    return _duty_lines(scope, names, lambda duty: duty.category)


def duties_by_unit(scope: Scope) -> Sequence[FieldValues]:
    """Return a line for each organisation directly below with duties, in tree order."""
    path, days = scope.place.path, Span(min(scope.period.first, scope.tree_on), scope.tree_on)
    names = {step: child.short_name for step, child in find_children_during(scope.place, days).items()}
    return _duty_lines(scope, names, lambda duty: step_below(rebased(duty.path, path), path))


def _duty_lines(scope: Scope, names: Mapping[str, str], key: Callable[[ReportedDuty], str]) -> Sequence[FieldValues]:
    """Return the numbers of each named group that has any, in name order."""
    groups: defaultdict[str, list[ReportedDuty]] = defaultdict(list)
    for duty in scope.duties:
        groups[key(duty)].append(duty)
    return [{"name": name, **duty_numbers(groups[code], name)} for code, name in names.items() if code in groups]


def duties_by_month(scope: Scope) -> FieldValues:
    """Completion by month of the year up to the end of the period, as a chart."""
    last = scope.period.last
    months = trend(scope.place.path, last.year, on=scope.on, due_so_far=False)
    shares = {f"{month.number}月": each.met.share for month, each in months.items() if month.first <= last}
    bars = {"type": "bar", "barMaxWidth": 36, "color": "@done", "label": {"show": True, "position": "top"}}
    option = {
        "grid": {"top": 28, "bottom": 28, "left": 12, "right": 12},
        "xAxis": {"type": "category", "data": list(shares)},
        "yAxis": {"type": "value", "max": 100, "show": False},
        "series": [{**bars, "data": list(shares.values())}],
    }
    return {"completion": Chart(option, "本年各月组织生活完成率（%）")}


def count_gatherings(scope: Scope) -> FieldValues:
    """Count the submitted gatherings, and who came of those expected."""
    columns = find_gatherings(scope).with_state(scope.on).values_list("pk", "known_state", "present", "expected")
    found = list(columns.order_by("held_on", "pk"))
    keys = tuple(key for key, *_rest in found)
    came = Measure(sum(row[2] for row in found), sum(row[3] for row in found))
    return {
        "held": count_rows("开展活动", ACTIVITY_NOUN, keys),
        "approved": count_rows(
            "开展活动：审核通过", ACTIVITY_NOUN, (row[0] for row in found if row[1] == State.APPROVED)
        ),
        "present": CountedNumber(f"{came.numerator:,}", "到会人次", ACTIVITY_NOUN, keys),
        "attendance": CountedNumber(came.percent(DOCUMENT_LANGUAGE), "到会率", ACTIVITY_NOUN, keys),
    }


def latest_gatherings(scope: Scope) -> Sequence[FieldValues]:
    """Return the last approved gatherings, one of each organisation."""
    rows = find_gatherings(scope).filter(Q(known_state=State.APPROVED)).order_by("-held_on", "-pk")
    lines: dict[object, FieldValues] = {}
    for row in rows.values_list("organization_id", "held_on", "org_name", "title")[: MOST_LATEST * 10]:
        lines.setdefault(row[0], {"day": f"{row[1].month}月{row[1].day}日", "organization": row[2], "title": row[3]})
    return list(lines.values())[:MOST_LATEST]


def find_gatherings(scope: Scope) -> ActivityQuerySet:
    """Find the gatherings of the period, by their organisation's place then."""
    return Activity.objects.standing_on(scope.on).in_period(scope.period).within(scope.place.path, scope.on)


def assessment_summary(scope: Scope) -> FieldValues:
    """Return the schemes and how many organisations got a grade; refuse before the office has published results."""
    assessments = _published_assessments(scope)
    if not any(assessment.organization_id == scope.place.organization_id for assessment in assessments):
        raise Refused(
            N_("{office} has not published the assessment results for {period} yet."),
            N_("Publish the results first. They may change until then."),
            code="reports.not-published",
            office=scope.place.short_name,
            period=scope.period,
        )
    results = {row.organization_id: row.pk for one in reversed(assessments) for row in _standing_results(one, scope)}
    return {
        "scheme": "》《".join(assessment.scheme.title_zh for assessment in assessments),
        "judged": count_rows("参加考核", RESULT_NOUN, results.values()),
    }


def results_by_grade(scope: Scope) -> Sequence[FieldValues]:
    """Count each grade's results, scheme by scheme and the best first."""
    lines: list[FieldValues] = []
    for assessment, prefix in _name_assessments(scope):
        rows = _standing_results(assessment, scope)
        keys = [row.pk for row in rows]
        for band in load_scheme_file(assessment.scheme).scheme.bands if keys else ():
            result_ids, name = [row.pk for row in rows if row.grade == band.code], prefix + band.name.zh
            count = count_rows(f"考核等次：{name}", RESULT_NOUN, result_ids)
            share = rate_of_rows(f"考核等次：{name}，占比", RESULT_NOUN, len(result_ids), keys)
            lines.append({"name": name, "count": count, "share": share})
    return lines


def best_results(scope: Scope) -> Sequence[FieldValues]:
    """List the best results, a line for each organisation directly below; the others get letters of their own."""
    names, lines = _short_names(scope), list[FieldValues]()
    for assessment, prefix in _name_assessments(scope):
        bands = load_scheme_file(assessment.scheme).scheme.bands[:1]
        best = _standing_results(assessment, scope).filter(grade__in=[band.code for band in bands])
        units = groupby(best.values_list("path", flat=True), key=lambda path: step_below(path, scope.place.path))
        lines += [
            {"unit": names.get(unit, ""), "names": prefix + _join_names(unit, list(paths), names)}
            for unit, paths in units
        ]
    return lines


def _join_names(unit: str, paths: Sequence[str], names: Mapping[str, str]) -> str:
    """Join names; branches of a community follow its name in brackets, for many share a name."""
    parts = []
    for community, group in groupby(paths, key=parent):
        joined = "、".join(names.get(path, "") for path in group)
        parts.append(joined if community in (unit, parent(unit)) else f"{names.get(community, '')}（{joined}）")
    return "、".join(parts)


def _short_names(scope: Scope) -> Mapping[str, str]:
    """Return the short names below the office at the period's end, by path."""
    places = Placement.objects.on(scope.period.last).under(scope.place.path)
    return dict(places.values_list("path", "short_name"))


def _published_assessments(scope: Scope) -> list[Assessment]:
    """Find the period's assessments that were published by the day, that of the main scheme first.

    They are those of the office or, if it has none, those of the offices above it.
    """
    # A street's or a quarter's results may be published after the year was locked.
    published_by = end_of_day(scope.written_on or scope.on)
    rows = Assessment.objects.filter(period=str(scope.period), published_at__lt=published_by)
    rows = rows.select_related("scheme").order_by("scheme__overlay", "scheme__code")
    own = list(rows.filter(organization=scope.place.organization_id))
    placed: Any = rows.placed(scope.tree_on)
    return own or list(placed.filter(org_path__in=above(scope.place.path)))


def _name_assessments(scope: Scope) -> list[tuple[Assessment, str]]:
    """Return each of them with the words that begin its lines: its scheme, if there are several."""
    assessments = _published_assessments(scope)
    return [(one, f"《{one.scheme.title_zh}》" if len(assessments) > 1 else "") for one in assessments]


def _standing_results(assessment: Assessment, scope: Scope) -> ResultQuerySet:
    """Return the current results at and below the office in tree order; without duties there is no grade."""
    rows: ResultQuerySet = Result.objects.filter(assessment=assessment, revision=assessment.revision).exclude(grade="")
    return rows.filter(path__startswith=scope.place.path).order_by("path")


def count_visits(scope: Scope) -> FieldValues:
    """Visits that were made and concluded, by their kind, and how many organisations they reached."""
    visits = Visit.objects.made().in_period(scope.period).filter(visits_on__lte=scope.on)
    rows = visits.within(scope.place.path, scope.on).select_related("round").order_by("visits_on", "pk")
    found = [(row.pk, row.kind, row.organization_id) for row in rows]
    of_kind = {
        kind.value: count_rows(f"督导：{name}", VISIT_NOUN, (key for key, its, _organization in found if its is kind))
        for kind, name in VISIT_KINDS.items()
    }
    first: dict[UUID, UUID] = {organization: key for key, _kind, organization in reversed(found)}
    return {
        "made": count_rows("督导", VISIT_NOUN, (key for key, *_rest in found)),
        "organizations": count_rows("督导：覆盖组织", VISIT_NOUN, first.values()),
        **of_kind,
    }


def count_findings(scope: Scope) -> FieldValues:
    """Count the findings of the period, and how many are resolved."""
    rows = list(_standing_findings(scope).values_list("pk", "rectification__due_on", *_CLOSED))
    closed = {key for key, _due, state, at in rows if _was_accepted(state, at, scope.on)}
    return {
        "found": count_rows("发现问题", FINDING_NOUN, (row[0] for row in rows)),
        "closed": count_rows("发现问题：已整改销号", FINDING_NOUN, closed),
        "open": count_rows("发现问题：正在整改", FINDING_NOUN, (row[0] for row in rows if row[0] not in closed)),
        "overdue": count_rows(
            "发现问题：超期未销号", FINDING_NOUN, (row[0] for row in rows if row[0] not in closed and row[1] < scope.on)
        ),
    }


def findings_by_clause(scope: Scope) -> Sequence[FieldValues]:
    """Count each institution's findings, the most frequent first."""
    names = {rule.code: rule.name.zh for rule in scope.pack.institutions} if scope.pack else {}
    found: defaultdict[str, list[UUID]] = defaultdict(list)
    for code, key in _standing_findings(scope).exclude(institution="").values_list("institution", "pk"):
        found[names.get(code, code)].append(key)
    often = sorted(found.items(), key=lambda item: -len(item[1]))
    return [{"name": name, "count": count_rows(f"发现问题：{name}", FINDING_NOUN, keys)} for name, keys in often]


def list_findings(scope: Scope) -> Sequence[FieldValues]:
    """List each finding with its organisation, its deadline and its state."""
    rows = _standing_findings(scope).select_related("rectification__submission", "rectification__responsible")
    return [_finding_line(row, scope) for row in rows]


def _finding_line(row: Finding, scope: Scope) -> FieldValues:
    rectification = row.rectification
    sent = rectification.submission
    closed = sent is not None and _was_accepted(sent.state, sent.decided_at, scope.on)
    late = not closed and rectification.due_on < scope.on
    return {
        "number": row.number,
        "unit": row.org_short,  # type: ignore[attr-defined]  # placed
        "words": row.words,
        "measures": rectification.measures,
        "responsible": rectification.responsible.name if rectification.responsible else "",
        "due": f"{rectification.due_on.month}月{rectification.due_on.day}日",
        "state": "已销号" if closed else "超期" if late else "整改中",
    }


def _standing_findings(scope: Scope) -> FindingQuerySet:
    """Find what was raised in the period and not withdrawn by the day, by the organisation's place then."""
    raised = Q(raised_at__lt=end_of_day(min(scope.period.last, scope.on)), raised_at__date__gte=scope.period.first)
    not_withdrawn = Q(withdrawn_at__isnull=True) | Q(withdrawn_at__gte=end_of_day(scope.on))
    findings = Finding.objects.filter(raised, not_withdrawn).placed(TruncDate("raised_at")).under(scope.place.path)
    return findings.order_by("org_path", "year", "serial")


def _was_accepted(state: str, at: datetime | None, on: date) -> bool:
    """Return whether a submission was accepted by the end of a day."""
    return state == State.APPROVED and at is not None and at < end_of_day(on)


def key_items(scope: Scope) -> Sequence[FieldValues]:
    """Return this list's items, with those in charge by their names then."""
    rows = KeyItem.objects.filter(report=scope.about).select_related("organization").order_by("order")
    places = Placement.objects.on(scope.on).filter(organization__in=[row.organization_id for row in rows])
    names = dict(places.values_list("organization_id", "short_name"))
    return [
        {
            "number": str(place),
            "text": row.text,
            "basis": row.basis,
            "unit": names.get(row.organization_id, row.organization.code),
            "result": row.result or "有记录即可",
            "due": f"{row.due_on.month}月{row.due_on.day}日",
        }
        for place, row in enumerate(rows, 1)
    ]
