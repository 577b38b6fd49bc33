"""Turn an insight into points: its statement, and the demand that follows from it."""

from collections.abc import Mapping
from dataclasses import replace
from datetime import date, timedelta
from uuid import UUID

from django.utils.functional import cached_property

from taizhang.domain.assignments.models import Recipient, WatchedRow
from taizhang.domain.insights.cells import Cell
from taizhang.domain.insights.insight import DUE, NAME, WHO, Insight, Request, Section, drop_clauses
from taizhang.domain.insights.patterns import get_watches, say
from taizhang.domain.insights.words import name_day
from taizhang.domain.orgs.calendar import load_calendar
from taizhang.domain.reports.fields.examples import AS_TEXT
from taizhang.domain.reports.fields.scope import Scope
from taizhang.domain.reports.points.point import Demand, Point
from taizhang.domain.reports.points.values import PointValues

LONGEST_TERM = timedelta(days=120)  # in which the working days of any demand have passed


class PointWriter:
    """Writes the points of a document, in the language of documents."""

    def __init__(self, scope: Scope) -> None:
        self._today = scope.viewer.today
        self._calendar = load_calendar(self._today, self._today + LONGEST_TERM)
        self._office_id = scope.place.organization_id
        self._values = PointValues(scope)

    def state(self, insight: Insight, section: Section) -> Point:
        """Write its statement. One whose kind has no sentence for the request makes the request itself."""
        pattern = insight.pattern
        heading = say("heading", heading=pattern.heading["zh"]) if pattern.heading else ""
        asks = insight.request is not None and not pattern.request
        return self._write(insight, section, heading + pattern.text["zh"], insight.request if asks else None)

    def require(self, insight: Insight) -> Point | None:
        """Write the demand that follows from a problem, if anything can be done about it."""
        request = insight.request
        if request is None or not insight.pattern.request:
            return None
        sentence = insight.pattern.later_request if request.is_later else insight.pattern.request
        point = self._write(insight, Section.REQUIREMENTS, sentence, request)
        return replace(point, no_names=say("concerned", unit=insight.words["unit"]))

    def _write(self, insight: Insight, section: Section, sentence: str, request: Request | None) -> Point:
        words = dict(insight.words)
        demand = self._build_demand(insight, request) if request else None
        if demand:
            words[DUE] = name_day(demand.due_on)
        point = Point(
            section,
            insight.key,
            text="",
            label="",
            cells=insight.cells,
            names=words.get(WHO, ""),
            no_names=words.get("some", ""),
            demand=demand,
        )
        return fill_sentence(point, sentence, words)

    def _build_demand(self, insight: Insight, request: Request) -> Demand:
        usual = self._calendar.add_workdays(self._today, get_watches()[request.watch].workdays)
        due_on = max(request.due_on or usual, usual) if request.is_later else request.due_on or usual
        if request.is_assigned:
            due_on = self._find_given_day(insight.cells[request.cell]) or due_on
        matter = insight.pattern.later_matter if request.is_later else insight.pattern.matter
        matter = matter.format_map({**insight.words, WHO: f"{{{WHO}}}"})
        return Demand(request.watch, request.cell, due_on, matter, request.is_assigned)

    def _find_given_day(self, cell: Cell) -> date | None:
        """Find the day that the office has set for all rows of a cell, so that a second document does not extend it."""
        rows = self._values.list_rows(cell) if self._given_days else ()
        days = [self._given_days[row] for row in rows if row in self._given_days]
        return max(days) if days and len(days) == len(rows) else None

    @cached_property
    def _given_days(self) -> Mapping[UUID, date]:
        """The last days that lie ahead, by the rows that the office's demands still wait for."""
        owing = Recipient.objects.owing(self._today).filter(assignment__organization=self._office_id)
        rows = WatchedRow.objects.filter(recipient__in=owing.filter(duty__due_on__gt=self._today), is_open=True)
        return dict(rows.values_list("row_id", "recipient__duty__due_on"))


def fill_sentence(point: Point, sentence: str, words: Mapping[str, str]) -> Point:
    """Give a point its text: words are written out, while its numbers and the names of its units become fields."""
    fields = {name: "{{" + point.build_field(name) + "}}" for name in (*point.cells, *point.remembered)}
    plain = {name: word.translate(AS_TEXT) for name, word in words.items()}
    values = plain | fields | ({WHO: "{{" + point.build_field(WHO) + "}}"} if point.names else {})
    kept = drop_clauses(sentence, values)
    label = NAME.sub(lambda match: plain.get(match[1], "…"), kept.partition(say("heading", heading=""))[0])
    return replace(point, text=NAME.sub(lambda match: values[match[1]], kept), label=label)
