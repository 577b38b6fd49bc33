"""Find what is grave or has lasted for months. It is told first, however few its rows are, and it bars praise."""

from collections import Counter, defaultdict
from collections.abc import Collection, Iterable, Iterator
from dataclasses import replace
from datetime import date

from taizhang.core.days import LockedDay
from taizhang.domain.duties.indicators.runs import AT_ONCE, NOT_SILENT, SILENT
from taizhang.domain.indicators.query import format_days
from taizhang.domain.insights.cells import Cell
from taizhang.domain.insights.insight import WHO, Insight, Request
from taizhang.domain.insights.patterns import get_thresholds, say
from taizhang.domain.insights.survey import MOST_FEW, Survey
from taizhang.domain.insights.words import join_names, name_day, name_days, spell_count
from taizhang.domain.inspections.findings.models import OPEN_STATES, Finding
from taizhang.domain.inspections.indicators.finding_conditions import FALSE_IN
from taizhang.domain.records.false_records import FalseRecord
from taizhang.kernel import trees
from taizhang.kernel.period_kind import Kind
from taizhang.kernel.periods import Period, Span

# These have no common unit, so their order is fixed. The low grades of a circular follow only the first.
WEIGHTS = {"false_records": 3_000_000, "long_silence": 500_003, "doubted": 500_002, "entered_at_once": 500_001}


def find_grave_problems(survey: Survey) -> Iterator[Insight]:
    """Yield false records, long silence, doubted duties and months that were entered at once."""
    if survey.is_brief:
        return
    yield from find_false_records(survey)
    if survey.judged and survey.period.kind is not Kind.WEEK:
        yield from _find_long_silence(survey, Period.containing(survey.judged.last, Kind.MONTH))
        yield from _find_doubted(survey)
        yield from _find_entered_at_once(survey)


def find_barred_units(survey: Survey) -> set[str]:
    """Find the paths that nothing may praise: those of the units, and of the office, with false records at or below."""
    cell = build_false_findings_cell(survey)
    if not survey.counter.has(cell.code) or not survey.counter.count(cell):
        return set()
    return {survey.place.path, *survey.count_units(cell)}


def build_false_findings_cell(survey: Survey) -> Cell:
    """Build the cell of the findings about false records of the period, even if closed or raised after its end."""
    first = (survey.judged or survey.period).first if survey.is_brief else survey.period.first
    code = f"findings.found+{FALSE_IN}{format_days(Span(first, survey.period.last))}"
    today = survey.viewer.today
    if isinstance(survey.viewer.on, LockedDay):  # A circular counts as of a publication, but must not praise by it.
        return Cell(code, Span(first, today), known_on=today)
    return Cell(code, Span(survey.backlog_days.first, survey.on))


def omit_told_gaps(survey: Survey, problems: list[Insight]) -> list[Insight]:
    """Leave out the gaps of the period that a long silence among the same problems explains, wholly or in part."""
    silence = next((problem for problem in problems if problem.key == "long_silence"), None)
    if silence is None:
        return problems
    told = survey.counter.list_keys(silence.main_cell)

    def is_told(problem: Insight) -> bool:
        if problem is silence or "missing" not in problem.cells:
            return False
        rows = survey.counter.list_keys(problem.cells["missing"])
        return len(rows & told) >= get_thresholds().told_share * len(rows)

    kept = (problem for problem in problems if not is_told(problem))
    narrowed = (_describe_rest(survey, gap, silence) if gap.kind == "widespread" else gap for gap in kept)
    return list(filter(None, narrowed))


def _describe_rest(survey: Survey, gap: Insight, silence: Insight) -> Insight | None:
    """Narrow all unrecorded duties of the period to those of the organisations that are not silent."""
    cell = replace(silence.main_cell, code=silence.main_cell.code.replace(SILENT, NOT_SILENT), days=survey.judged)
    if not survey.counter.count(cell):
        return None
    words = _name_day_of_counting(survey, cell) | {"period": name_days(survey.judged or survey.period)}
    rest = _describe(survey, "other_gaps", {"missing": cell}, words)
    return replace(rest, weight=gap.weight, fixed_key=gap.key, request=silence.request)


def _name_day_of_counting(survey: Survey, cell: Cell) -> dict[str, str]:
    """Name the day of a cell that is counted later than the locked numbers around it."""
    return {"as_of": say("as_of", day=name_day(cell.known_on, survey.until))} if cell.known_on else {}


def find_false_records(survey: Survey) -> Iterator[Insight]:
    """Yield the findings about false records, and ask for the duties that these still leave unmet."""
    if not find_barred_units(survey):
        return
    found = build_false_findings_cell(survey)
    cells = {
        "found": found,
        "closed": replace(found, code=found.code.replace("findings.found", "findings.closed")),
        "count": Cell("duties.false_record", survey.period),
        "all": Cell("duties.false_record", survey.backlog_days, known_on=survey.viewer.today),
    }
    if survey.is_locked and not survey.counter.count(cells["count"]):
        cells["later"] = replace(cells["count"], known_on=survey.viewer.today)
    survey.counter.load(cells.values())
    cells = {name: cell for name, cell in cells.items() if survey.counter.count(cell)}
    if "all" in cells:
        cells.pop("closed", None)  # A closed finding is not called corrected while its duties are unmet.
        if "count" in cells and survey.counter.count(cells["all"]) > survey.counter.count(cells["count"]):
            cells["total"] = cells["all"]
    words = {"period": name_days(survey.period)}
    keys = survey.counter.list_keys(found)
    named = FalseRecord.objects.standing(found.known_on or survey.on).filter(finding_id__in=keys)
    if records := named.values("activity").distinct().count():
        words["records"] = str(records)
    insight = _describe(survey, "false_records", cells, words)
    running = Finding.objects.in_state(*OPEN_STATES).filter(pk__in=keys, rectification__due_on__gt=survey.viewer.today)
    due_on = max(running.values_list("rectification__due_on", flat=True), default=None)
    yield replace(insight, request=Request("false_records", "all", due_on) if "all" in cells else None)


def _find_long_silence(survey: Survey, last: Period) -> Iterator[Insight]:
    condition = f"{SILENT}:{format_days(Span(last.previous.first, last.last))}"
    missing = Cell(f"duties.unrecorded+{condition}", Span(survey.backlog_days.first, last.last))
    if survey.is_locked:
        missing = replace(missing, known_on=survey.viewer.today)
        if not survey.parts.total.unrecorded:
            return
    if not (starts := _find_first_silent_months(survey, missing)):
        return
    first = min(starts)
    run = (last.year - first.year) * 12 + last.number - first.month + 1
    words = {"run": spell_count(run), "since": _name_month(survey, first)} | _name_day_of_counting(survey, missing)
    words["months"] = say("from_to" if survey.is_locked else "from_on", first=words["since"], last=name_days(last))
    missing = replace(missing, days=Span(first, last.last))
    insight = _describe(survey, "long_silence", {"missing": missing}, words)
    if starts.count(first) < len(starts):
        words = {**insight.words, "longest": str(starts.count(first))}
        insight = replace(insight, kind="uneven_silence", words=words, fixed_key=insight.key)
    yield replace(insight, request=Request("duties", "missing"))


def _find_first_silent_months(survey: Survey, missing: Cell) -> list[date]:
    """Find for each silent organisation the first day of the unbroken run of months in which it recorded nothing."""
    unrecorded = survey.counter.list_keys(missing)
    if not unrecorded:
        return []
    owed = replace(missing, code=missing.code.replace("duties.unrecorded", "duties.owed"))
    is_silent = defaultdict[str, dict[Period, bool]](dict)
    for row in survey.counter.read(owed).list_rows():
        months = is_silent[trees.label(row.path)]
        month = Period.containing(row.day or survey.on, Kind.MONTH)
        months[month] = months.get(month, True) and row.key in unrecorded
    starts = []
    for months in is_silent.values():
        month = max(months, key=lambda period: period.first)
        while months.get(month.previous):
            month = month.previous
        starts.append(month.first)
    return starts


def _find_doubted(survey: Survey) -> Iterator[Insight]:
    cell = survey.find_cell("duties.doubted")
    if count := survey.counter.count(cell):
        cells = {"count": cell}
        backlog = replace(cell, days=Span(survey.backlog_days.first, (survey.judged or survey.period).last))
        if not survey.is_locked and survey.counter.count(backlog) > count:
            cells["all"] = backlog
        insight = _describe(survey, "doubted", cells, {})
        request = None if survey.is_locked else Request("doubts", "all" if "all" in cells else "count")
        is_rare = count < get_thresholds().least_rows and count < get_thresholds().change * survey.parts.total.owed
        yield replace(insight, request=request, is_minor=is_rare, weight=0 if is_rare else insight.weight)


def _find_entered_at_once(survey: Survey) -> Iterator[Insight]:
    """Yield what was entered during a month, or else what was entered for a longer period, even after its end."""
    is_month = survey.period.kind is Kind.MONTH
    entered = Span(survey.period.first, survey.until if is_month else survey.on)
    days = survey.backlog_days if is_month else survey.judged
    cell = Cell(f"duties.entered_late+{AT_ONCE}:{format_days(entered)}", days)
    if survey.counter.count(cell):
        first = min(row.day for row in survey.counter.read(cell).list_rows() if row.day)
        yield _describe(survey, "entered_at_once", {"late": cell}, {"since": _name_month(survey, first)})


def _name_month(survey: Survey, day: date) -> str:
    name = name_days(Period.containing(day, Kind.MONTH))
    return name if day.year == survey.until.year else say("of_last_year", name=name)


def _describe(survey: Survey, kind: str, cells: dict[str, Cell], words: dict[str, str]) -> Insight:
    """Describe the organisations of the first cell. One that has moved counts where it stood last."""
    rows = sorted(survey.counter.read(next(iter(cells.values()))).list_rows(), key=lambda row: row.day or date.min)
    paths = {trees.label(row.path): row.path for row in rows}.values()
    counts = _count_by_unit(survey, paths)
    some = say("few" if len(paths) <= MOST_FEW else "several", unit=say("organization"))
    words = survey.words | words | {WHO: _name_organizations(survey, paths), "some": some}
    units = survey.list_units([path for path in survey.units if path in counts])
    return Insight(kind, "", WEIGHTS.get(kind, 0), cells, words, units, is_grave=kind in WEIGHTS)


def _count_by_unit(survey: Survey, paths: Iterable[str]) -> Counter[str]:
    return Counter(unit for path in paths for unit in survey.units if trees.under(path, unit))


def _name_organizations(survey: Survey, paths: Collection[str]) -> str:
    """Name organisations if they are directly below, and otherwise count them by unit."""
    if all(path in survey.units for path in paths):
        return survey.name_units([path for path in survey.units if path in paths])[WHO]
    counts = dict(_count_by_unit(survey, paths).most_common(get_thresholds().most_counted_units))
    names = {unit.short_name: counts[path] for path, unit in survey.units.items() if path in counts}
    if survey.place.path in paths:
        names[say("own_level", **survey.words)] = 1
    if rest := len(paths) - sum(names.values()):
        names[say("others", unit=say("unit"))] = rest
    if len(names) == 1:
        return min(names) if survey.place.path in paths else say("of_unit", name=min(names), count=len(paths))
    parts = [say("in_unit", name=name, count=count) for name, count in names.items()]
    return say("by_unit", count=len(paths), parts=join_names(parts))
