"""Collect the facts of an organisation's yearly self-report. A fact that was not recorded gets no sentence."""

from collections import Counter
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass, field, replace
from datetime import date, timedelta
from typing import Any

from django.conf import settings
from django.utils.translation import override

from taizhang.domain.assessments.causes.cause import join_causes
from taizhang.domain.assessments.causes.finding import list_causes
from taizhang.domain.assessments.scores.queries import find_score
from taizhang.domain.assessments.scores.report_gatherings import describe_gatherings
from taizhang.domain.assessments.scores.report_sentences import SENTENCE_TEXTS, ReportSentence
from taizhang.domain.counts.indicators.duties.programme import list_requirements
from taizhang.domain.counts.indicators.duties.subjects import EXPLAINED, build_explained
from taizhang.domain.duties.outcomes import Outcome
from taizhang.domain.indicators.calculation import Calculation
from taizhang.domain.indicators.catalogue import Catalogue
from taizhang.domain.indicators.extents import Days, Viewer
from taizhang.domain.indicators.listings import ListingCalculation
from taizhang.domain.indicators.numbers import Number
from taizhang.domain.indicators.terms import Term
from taizhang.domain.orgs.kind_rules import BRANCHES
from taizhang.domain.orgs.models import Organization, Placement
from taizhang.domain.orgs.tree.past_places import find_nearest_place
from taizhang.kernel.periods import Period, Span

# These outcomes are mentioned only if they occur.
EXCEPTIONS = tuple(outcome.value for outcome in Outcome if outcome != Outcome.ON_TIME)
MOST_CAUSES = 4
# The indicator of each sentence that states a single count. A district may lack the register or module behind it.
COUNTS = {
    "members": "members",
    "recruited": "members.recruited",
    "activists": "register.joining-the-party.activists",
    "candidates": "register.joining-the-party.candidates",
    "moved_in": "members.moved_in",
    "moved_out": "members.moved_out",
}
BRANCH_COUNTS = {**COUNTS, "election": "elections.soon"}
COMMITTEE_COUNTS = {**COUNTS, "branches": "organizations.branches", "elections": "elections.soon"}
DUES = ("dues.paid", "dues.unrecorded", "dues.arrears", "dues.running")


@dataclass(frozen=True, slots=True)
class SelfReport:
    """The generated sentences about the year of an organisation and its lower ones, as known on a day."""

    year: int
    on: date
    sentences: tuple[ReportSentence, ...] = field(default=())

    @property
    def until(self) -> date:
        """The last day that the report covers: the end of the year, or `on` while the year is running."""
        return min(self.on, Period.of_year(self.year).last)

    def as_json(self) -> list[dict[str, Any]]:
        """Return the report's sentences as JSON data, which is stored when the report is submitted."""
        return [sentence.as_json() for sentence in self.sentences]


def draw_self_report(organization: Organization, year: int, on: date) -> SelfReport:
    """Build an organisation's self-report from the records on a day; empty if there is no data for the year."""
    empty = SelfReport(year, on)
    first = Period.of_year(year).first
    if empty.until < first:
        return empty
    days = Span(first, empty.until)
    place = Placement.objects.filter(organization=organization, starts_on__lte=on).order_by("-starts_on").first()
    if place is None:
        return empty
    catalogue = Catalogue(on)
    viewer = Viewer(None, on, on)
    calculation = Calculation(viewer, place)
    period = Period.of_year(year)
    sentences = [
        *_describe_duties(catalogue, calculation, days),
        *describe_gatherings(catalogue, ListingCalculation(viewer, place), days),
    ]
    if sentences:
        sentences += _describe_points(catalogue, viewer, place, days)
        sentences += _describe_causes(organization, period, on)
    sentences += _describe_counts(catalogue, calculation, period, days.last)
    sentences += _describe_dues(catalogue, calculation, period)
    sentences += _describe_findings(catalogue, calculation, period)
    order = list(SENTENCE_TEXTS)
    return SelfReport(year, on, tuple(sorted(sentences, key=lambda sentence: order.index(sentence.code))))


def _describe_duties(catalogue: Catalogue, calculation: Calculation, days: Span) -> Iterator[ReportSentence]:
    """Yield the report's sentences on duties: the totals, the exceptional outcomes, and what is unrecorded."""
    rules = {rule.code: rule for rule in list_requirements(catalogue)}
    counts = _count_duties(list(rules), catalogue, calculation, days)
    span = {"first": days.first.isoformat(), "last": days.last.isoformat()}
    totals = {state: counts[f"duties.{state}"] for state in ("owed", "met", "on_time")}
    if totals["met"]:
        yield ReportSentence("duties", {**totals, **span})
    elif totals["owed"]:
        yield ReportSentence("owed", {"owed": totals["owed"], **span})
    year = Period.of_year(days.last.year)
    if days.last < year.last:
        # The ledger and the briefing include these duties in their count of the year.
        later = Span(days.last + timedelta(days=1), year.last)
        early = _count({"count": catalogue.parse("duties.met")}, calculation, later)
        if early["count"]:
            yield ReportSentence("early", early)
    for state in EXCEPTIONS:
        if count := counts[f"duties.{state}"]:
            yield ReportSentence(state, {state: count})
    if count := counts[EXPLAINED]:
        yield ReportSentence("explained", {"count": count})

    explained = Counter({code: counts[f"{EXPLAINED}+{code}"] for code in sorted(rules)})
    unrecorded = Counter({code: counts[f"duties.unrecorded+{code}"] for code in sorted(rules)})
    for sentence_code, missing in (("unrecorded_of", unrecorded - explained), ("explained_of", +explained)):
        for code, count in missing.most_common():
            values = {"institution": rules[code].short.zh, "missing": count, "owed": counts[f"duties.owed+{code}"]}
            yield ReportSentence(sentence_code, values, code)
    if totals["met"] and totals["met"] == totals["owed"]:
        yield ReportSentence("nothing_left", {})


def _count_duties(
    requirement_codes: list[str], catalogue: Catalogue, calculation: Calculation, days: Span
) -> dict[str, int]:
    """Count the duties of `days` by outcome and by requirement, keyed by indicator code such as "duties.owed"."""
    codes = [f"duties.{state}" for state in ("owed", "met", "on_time", *EXCEPTIONS)]
    for requirement in requirement_codes:
        codes += [f"duties.owed+{requirement}", f"duties.unrecorded+{requirement}"]
    terms = {code: catalogue.parse(code) for code in codes}
    for condition in ("", *(f"+{requirement}" for requirement in requirement_codes)):
        terms[EXPLAINED + condition] = build_explained(terms[f"duties.unrecorded{condition}"])
    return _count(terms, calculation, days)


def _describe_counts(
    catalogue: Catalogue, calculation: Calculation, year: Period, last: date
) -> Iterator[ReportSentence]:
    """Yield the sentences on members, admissions, branches and elections, for each count that is not zero."""
    terms = {
        **(BRANCH_COUNTS if calculation.place.kind in BRANCHES else COMMITTEE_COUNTS),
        "confirmed": f"members+confirmed:{year.first}..{last}",
    }
    numbers = _read_nonzero(catalogue, calculation, terms.values(), year)
    for code, term in terms.items():
        if term in numbers:
            yield ReportSentence(code, {"count": int(numbers[term].part), "last": last.isoformat()}, term=term)


def _describe_dues(catalogue: Catalogue, calculation: Calculation, year: Period) -> Iterator[ReportSentence]:
    """Yield the sentences on the dues collected, and on arrears unless they are all for the current month."""
    paid, unrecorded, arrears, running = map(_read_nonzero(catalogue, calculation, DUES, year).get, DUES)
    if paid:
        yield ReportSentence("some_dues" if unrecorded else "dues", {"amount": paid.text}, term=paid.term.code)
    if arrears and not (running and running.part >= arrears.part):
        yield ReportSentence("arrears", {"amount": arrears.text}, term=arrears.term.code)


def _describe_findings(catalogue: Catalogue, calculation: Calculation, year: Period) -> Iterator[ReportSentence]:
    """Yield a sentence on the findings of the previous year, and one on those of `year`."""
    terms = {"count": catalogue.parse("findings.found"), "open": catalogue.parse("findings.open")}
    for period in (year.previous, year):
        counts = _count(terms, calculation, period)
        if counts["count"]:
            code = "findings_open" if counts["open"] else "findings_closed"
            yield ReportSentence(code, {**counts, "year": period.first.year}, term="findings.found")


def _describe_points(catalogue: Catalogue, viewer: Viewer, place: Placement, days: Span) -> Iterator[ReportSentence]:
    """Yield the report's sentence on the organisation's own points, without those of its lower organisations."""
    calculation = Calculation(viewer, place, by_place=True)
    number = calculation.read(catalogue.parse("points.organizations"), days, replace(calculation.area, is_own=True))
    if number.value:
        yield ReportSentence("points", {"points": number.value})


def _describe_causes(organization: Organization, year: Period, on: date) -> Iterator[ReportSentence]:
    """Yield the report's sentence on the main causes that lower the year's score.

    The causes are stored as text, and so are in the language of the site.
    """
    place = find_nearest_place(organization.pk, min(on, year.last))
    score = find_score(place, year, on)
    if score and score.score and (causes := list_causes(place, score)):
        with override(settings.LANGUAGE_CODE):
            text = join_causes(causes[:MOST_CAUSES])
        yield ReportSentence("causes", {"causes": text})


def _read_nonzero(
    catalogue: Catalogue, calculation: Calculation, codes: Iterable[str], year: Period
) -> dict[str, Number]:
    """Return the numbers of the indicators `codes` by code, without those that are unknown, unrecorded or zero."""
    terms = {code: term for code in codes if (term := catalogue.find(code))}
    calculation.load((term, year) for term in terms.values())
    numbers = {code: calculation.read(term, year) for code, term in terms.items()}
    return {code: number for code, number in numbers.items() if number.value}


def _count(terms: Mapping[str, Term], calculation: Calculation, days: Days) -> dict[str, int]:
    calculation.load((term, days) for term in terms.values())
    return {name: int(calculation.read(term, days).part) for name, term in terms.items()}
