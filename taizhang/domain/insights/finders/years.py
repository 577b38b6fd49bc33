"""Judge a year, and find what lasted through it and what the records give for the next."""

from collections.abc import Iterable, Iterator
from dataclasses import replace

from taizhang.domain.assessments.announcements import list_announced
from taizhang.domain.assessments.scores import find_judging_schemes
from taizhang.domain.duties.indicators.programme import find_records_start
from taizhang.domain.duties.indicators.progress import count_parts
from taizhang.domain.indicators.due_days import format_due_from
from taizhang.domain.indicators.query import name_days as name_span
from taizhang.domain.insights.cells import Cell
from taizhang.domain.insights.enumerations import Enumeration
from taizhang.domain.insights.finders import achievements, gaps, grades, grave, judgements, quality, waiting
from taizhang.domain.insights.insight import Insight, Request
from taizhang.domain.insights.patterns import get_patterns, get_thresholds, say
from taizhang.domain.insights.survey import Survey
from taizhang.domain.insights.words import join_names, name_day, name_days
from taizhang.kernel.period_kind import Kind
from taizhang.kernel.periods import Period, Span

MOST_REQUIREMENTS = 7
WORK_WEIGHT = 100  # What took place comes before any other achievement.
PLANS = {
    "gap": "plan_requirement",
    "silent": "plan_units",
    "behind": "plan_units",
    "widespread": "plan_records",
    "other_gaps": "plan_records",
    "long_silence": "plan_silence",
    "uneven_silence": "plan_silence",
}


def judge_year(survey: Survey) -> Iterator[Insight]:
    """Yield the judgement of the months that are over."""
    return _name_recorded_months(survey, judgements.judge_duties(survey))


def describe_meetings(survey: Survey) -> Iterator[Insight]:
    """Yield how many duties of the weightiest requirements were met."""
    met = [code for code, progress in survey.parts.by_institution.items() if progress.done]
    weightiest = sorted(met, key=lambda code: -survey.rules[code].weight)[:MOST_REQUIREMENTS]
    items = Enumeration()
    for code in (code for code in survey.rules if code in weightiest):
        count = survey.find_cell(f"duties.met+{code}")
        items.add("line", code.lower(), name=survey.name_requirement(code), count=count, unit=say("item"))
    if items:
        yield Insight("year_meetings", "", WORK_WEIGHT, items.cells, survey.words | items.words, items=items.join())


def describe_appraisals(survey: Survey) -> Iterator[Insight]:
    """Yield the appraisals of members whose results are announced."""
    year = Period.of_year(survey.period.year)
    cells = {name: Cell(f"appraisal.{name}", year) for name in ("branches", "participants", "rate")}
    known = {name: cell for name, cell in cells.items() if survey.counter.has(cell.code) and survey.counter.count(cell)}
    if "branches" in known:
        yield Insight("year_appraisals", "", WORK_WEIGHT, known, survey.words)


def describe_assessments(survey: Survey) -> Iterator[Insight]:
    """Yield the published quarters, and the grades of the year once they are published."""
    quarters = Period.of_year(survey.period.year).split(Kind.QUARTER)
    names = [name_days(quarter) for quarter in quarters if list_announced(survey.place, quarter, survey.viewer.today)]
    words = survey.words | ({"quarters": join_names(names)} if names else {})
    for results in grades.Results.find(survey):
        if given := grades.enumerate_grades(results):
            cells = {"judged": results.find_cell(), **given.cells}
            yield Insight("year_grades", "", WORK_WEIGHT, cells, words | given.words, items=given.join())
            return
    if names:
        yield Insight("year_quarters", "", WORK_WEIGHT, {}, words)


def find_achievements(survey: Survey) -> Iterator[Insight]:
    """Yield the achievements, except the targets. In a year that is assessed, only its circular chooses the praised."""
    for praise in grades.find_praised(survey):
        words = {name: word for name, word in praise.words.items() if name != "commended"}
        yield replace(praise, weight=WORK_WEIGHT, words=words)
    finders = [achievements.find_covered, achievements.find_rectified]
    if not find_judging_schemes(survey.period) and not grades.Results.find(survey):
        finders += [achievements.find_units_ahead, achievements.find_recovered]
    for find in finders:
        yield from _name_recorded_months(survey, find(survey))


def find_lasting_problems(survey: Survey) -> Iterator[Insight]:
    """Yield the problems of the circular. They lead to plans, since a year's meetings cannot be made up for."""
    for insight in _name_recorded_months(survey, grades.find_problems(survey)):
        words = dict(insight.words)
        if "lowest" in words and _was_always_lowest(survey, insight.subject):
            words["lowest"] = say("always_lowest")
        yield replace(insight, words=words, request=None)


def find_recurring(survey: Survey) -> Iterator[Insight]:
    """Yield the findings that came back after they had been corrected."""
    cell = Cell("findings.found+came_back", survey.period)
    if count := survey.counter.count(cell):
        weight = count * get_patterns()["came_back"].worth
        yield Insight(
            "came_back", "", weight, {"count": cell}, survey.words, is_minor=count < get_thresholds().least_rows
        )


def find_other_problems(survey: Survey) -> Iterator[Insight]:
    """Yield what was done badly, and the work that is still waiting."""
    yield from _name_recorded_months(survey, _find_other_late_entries(survey))
    for find in (
        quality.find_low_attendance,
        waiting.find_slow_reviews,
        waiting.find_overdue_findings,
        waiting.find_overdue_items,
        waiting.find_overdue_elections,
        waiting.find_overdue_probations,
    ):
        yield from _name_recorded_months(survey, find(survey))


def _find_other_late_entries(survey: Survey) -> Iterator[Insight]:
    """Yield the late entries, unless the months that were entered at once already tell most of them."""
    for late in quality.find_late_entries(survey):
        at_once = (problem for problem in grave.find_grave_problems(survey) if problem.kind == "entered_at_once")
        told = sum(survey.counter.count(problem.main_cell) for problem in at_once)
        if told < get_thresholds().told_share * survey.counter.count(late.main_cell):
            yield late


def follow_weakest(survey: Survey) -> Iterator[Insight]:
    """Yield what became of the requirement that had the lowest rate in the year before."""
    previous = survey.period.previous
    parts = count_parts(survey.viewer, survey.place, previous)
    code = gaps.find_lowest(parts)
    now = survey.parts.by_institution.get(code)
    if (
        now
        and code in survey.rules
        and min(now.owed, parts.by_institution[code].owed) >= get_thresholds().least_compared
    ):
        rate = survey.find_cell(f"duties.recorded_rate+{code}")
        words = survey.words | {
            "name": survey.name_requirement(code),
            "when": name_days(survey.judged or survey.period),
        }
        yield Insight("last_weakest", code, 0, {"now": rate, "before": replace(rate, days=previous)}, words)


def plan_against_low_grades(survey: Survey) -> Iterator[Insight]:
    """Yield one plan for the lowest grade that was given."""
    for problem in sorted(grades.find_low_grades(survey), key=lambda problem: -problem.weight)[:1]:
        grade = problem.words.get("worst_grade", problem.words["grade"])
        words = survey.words | {"next": name_days(survey.period.next), "grade": grade}
        yield Insight("plan_low_grades", "", 4, {}, words, fixed_key=problem.key)


def plan_against_gaps(survey: Survey) -> Iterator[Insight]:
    """Yield a plan for each gap. It has the key of its problem, and so is printed only with it."""
    problems = (problem for problem in grades.find_problems(survey) if problem.kind in PLANS)
    for gap in sorted(problems, key=lambda gap: -gap.weight):
        words = {**gap.words, "next": name_days(survey.period.next), "some": say("concerned", **survey.words)}
        yield Insight(PLANS[gap.kind], gap.subject, 3, {}, words, gap.units, fixed_key=gap.key)


def plan_targets(survey: Survey) -> Iterator[Insight]:
    """Yield the yearly targets, if some are open."""
    cells = {name: Cell(f"{achievements.TARGETS}.{name}", survey.period) for name in ("kept", "closed")}
    if survey.counter.has(cells["closed"].code):
        kept, closed = map(survey.counter.count, cells.values())
        if closed < kept:
            counted = cells if closed else {"kept": cells["kept"]}
            yield Insight("plan_targets", "", 2, counted, survey.words | {"year": name_days(survey.period)})


def plan_elections(survey: Survey) -> Iterator[Insight]:
    """Yield the organisations whose terms end in the next year."""
    coming = survey.period.next
    cell = Cell(f"elections.pending+{format_due_from(coming.first)}", Span(survey.until, coming.last))
    if survey.viewer.today <= coming.last and survey.counter.has(cell.code) and survey.counter.count(cell):
        words = survey.words | {"next": name_days(coming), "due": name_day(coming.last, survey.period.last)}
        request = Request("terms", "count", due_on=coming.last, is_assigned=False)
        yield Insight("plan_elections", "", 1, {"count": cell}, words, request=request)


def _was_always_lowest(survey: Survey, code: str) -> bool:
    last = (survey.judged or survey.period).last
    quarters = [quarter for quarter in survey.period.split(Kind.QUARTER) if find_records_start() <= quarter.last]
    spans = [name_span(Span(quarter.first, min(quarter.last, last))) for quarter in quarters if quarter.first <= last]
    lowest = (gaps.find_lowest(count_parts(survey.viewer, survey.place, span)) for span in spans)
    return len(spans) > 1 and all(found == code for found in lowest)


def _name_recorded_months(survey: Survey, insights: Iterable[Insight]) -> Iterator[Insight]:
    """Speak only of the months since the records began, in a first year."""
    start = find_records_start()
    judged = survey.judged or survey.period
    for insight in insights:
        if "when" in insight.words and judged.first < start.replace(day=1) <= judged.last:
            yield replace(insight, words={**insight.words, "when": name_days(Span(start, judged.last))})
        else:
            yield insight
