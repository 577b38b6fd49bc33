"""Find work that has waited too long: reviews, findings, key items, elections and probations."""

from collections.abc import Iterator
from dataclasses import replace
from datetime import date, timedelta

from taizhang.domain.indicators.places import Area
from taizhang.domain.insights.cells import Cell
from taizhang.domain.insights.finders.grave import build_false_findings_cell
from taizhang.domain.insights.insight import Insight, Request
from taizhang.domain.insights.patterns import get_patterns, get_thresholds, say
from taizhang.domain.insights.survey import Survey
from taizhang.domain.insights.words import name_day
from taizhang.domain.inspections.models import Rectification
from taizhang.kernel.periods import Span

LAST_MONTH = timedelta(days=30)
IGNORED_WEIGHT = 400_000  # after the grave problems, and before any difference of shares
PROBATION = timedelta(days=365)


def find_slow_reviews(survey: Survey) -> Iterator[Insight]:
    """Yield the units that let records wait, and the office itself if it does."""
    weights = weigh_reviewers(survey)
    own = weights.pop(survey.place.path, 0)
    if paths := survey.select_worst(weights):
        insight = _describe_backlog(survey, "slow_review", Area.of(*paths), sum(weights[path] for path in paths))
        duties = survey.find_cell("duties.waiting", Area.of(*paths))
        has_duties = any(survey.parts.by_child[path].waiting for path in paths if path in survey.parts.by_child)
        is_current = "when" not in survey.words and not survey.is_locked
        yield replace(
            insight,
            cells={**insight.cells, "duties": duties} if has_duties and is_current else insight.cells,
            words={**insight.words, **survey.name_units(paths)},
            units=survey.list_units(paths),
        )
    if own:
        yield _describe_backlog(survey, "own_review", _find_own_area(survey), own)


def weigh_reviewers(survey: Survey) -> dict[str, float]:
    """Weigh the late records of each unit, and under the office's path its own, by their share of a month's work."""
    late = Cell("reviews.late", survey.backlog_days)
    received = Cell("reviews.received", Span(survey.until - LAST_MONTH, survey.until))
    limits = get_thresholds()
    if not survey.counter.has(late.code):
        return {}
    # Counted one by one, each reads only its own few rows; together they would read two years of records.
    if survey.counter.count(late) < limits.least_rows:
        return {}
    areas = {path: Area.of(path) for path in survey.units} | {survey.place.path: _find_own_area(survey)}
    weights = {}
    for path, area in areas.items():
        count = min(survey.counter.count(replace(late, area=area, known_on=day)) for day in (None, survey.light_day))
        if count >= limits.least_rows:
            share = count / max(count, survey.counter.count(replace(received, area=area)))
            weights[path] = count * share if share >= limits.late_reviews else 0
    return {path: weight for path, weight in weights.items() if weight}


def _find_own_area(survey: Survey) -> Area:
    return replace(Area.of(survey.place.path), is_own=True)


def _describe_backlog(survey: Survey, kind: str, area: Area, weight: float) -> Insight:
    waiting = Cell("reviews.waiting", survey.backlog_days, area, survey.light_day)
    words = survey.words | ({"as_of": say("as_of", day=name_day(survey.light_day))} if survey.light_day else {})
    late = replace(waiting, code="reviews.late")
    request = Request("reviews", "waiting")
    if survey.counter.count(late) < survey.counter.count(waiting):
        return Insight(kind, "", weight, {"waiting": waiting, "late": late}, words, request=request)
    words |= {"all": get_patterns()[kind].say("all")}
    return Insight(kind, "", weight, {"waiting": waiting}, words, request=request)


def find_overdue_findings(survey: Survey) -> Iterator[Insight]:
    """Yield the findings whose organisations have let the last day pass; those that await acceptance have not."""
    cell = Cell("findings.unanswered", survey.backlog_days)
    overdue = replace(cell, code="findings.overdue")
    if survey.counter.has(cell.code):
        survey.counter.load([cell, overdue, build_false_findings_cell(survey)])  # Praise needs no query of its own.
    for insight in _describe_overdue(survey, "overdue_findings", cell, Request("findings", "count")):
        words = dict(insight.words)
        if survey.counter.count(overdue) > survey.counter.count(cell):
            words["aside"] = insight.pattern.say("aside")
        first = None if survey.is_brief else _find_first_due_day(survey, cell)
        if first and first < survey.on - LAST_MONTH:
            words["days"] = str((survey.on - first).days)
            yield replace(insight, words=words, weight=IGNORED_WEIGHT, is_minor=False)
        else:
            yield replace(insight, words=words)


def _find_first_due_day(survey: Survey, findings: Cell) -> date | None:
    rectifications = Rectification.objects.filter(finding__in=survey.counter.list_keys(findings))
    return rectifications.order_by("due_on").values_list("due_on", flat=True).first()


def find_overdue_items(survey: Survey) -> Iterator[Insight]:
    """Yield the key items that are past their day."""
    cell = Cell("key_items.overdue", survey.backlog_days)
    return _describe_overdue(survey, "overdue_items", cell, Request("key_items", "count", is_assigned=False))


def find_overdue_elections(survey: Survey) -> Iterator[Insight]:
    """Yield the organisations whose terms have ended, if there were such at the end of the period too."""
    cell = Cell("elections.overdue")
    if survey.counter.has(cell.code) and survey.counter.count(replace(cell, days=Span(survey.until, survey.until))):
        yield from _describe_overdue(survey, "overdue_elections", cell, Request("elections", "count"))


def find_overdue_probations(survey: Survey) -> Iterator[Insight]:
    """Yield the probationary members whose year has passed. No unit is named, as that could point at a person."""
    joined_by = survey.until - PROBATION - timedelta(days=get_thresholds().probation_days)
    cell = Cell(f"members+probationary+joined:..{joined_by}")
    for insight in _describe_overdue(survey, "overdue_probations", cell, Request("probations", "count")):
        yield replace(insight, words=survey.words, units=())


def _describe_overdue(survey: Survey, kind: str, cell: Cell, request: Request) -> Iterator[Insight]:
    """Yield the rows of a cell, if there are any. Their units are named if they are few and have all of them."""
    count = survey.counter.count(cell) if survey.counter.has(cell.code) else 0
    if not count:
        return
    by_unit = survey.count_units(cell)
    is_named = len(by_unit) <= get_thresholds().most_names and sum(by_unit.values()) == count
    paths = list(by_unit) if is_named else []
    words = survey.name_units(paths) if paths else survey.words | {"anybody": say("concerned", **survey.words)}
    weight = count * get_patterns()[kind].worth
    is_minor = count < get_thresholds().least_rows
    yield Insight(kind, "", weight, {"count": cell}, words, survey.list_units(paths), request, is_minor)
