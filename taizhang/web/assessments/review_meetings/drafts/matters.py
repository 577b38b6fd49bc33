"""Quote single matters in a self-report: last year's comment, findings, commitments, decisions and honours.

Except for the honours of members, they are those of the reporting organisation itself. Each is stated as it is today.
"""

from collections.abc import Iterator, Sequence
from datetime import date
from typing import Any

from django.db.models import Q
from django.urls import reverse
from django.utils.text import Truncator
from django.utils.timezone import localdate
from django.utils.translation import gettext

from taizhang.core.language import in_words
from taizhang.domain.access.roles import Permission
from taizhang.domain.assessments.models import ReviewStage
from taizhang.domain.duties.models import Duty
from taizhang.domain.inspections.findings.models import CameToLight
from taizhang.domain.inspections.models import Finding, FindingState
from taizhang.domain.records.models import Decision
from taizhang.domain.registers.calculation.past_values import recall_entries, select_values
from taizhang.domain.registers.models import Entry
from taizhang.kernel.periods import Period
from taizhang.web.assessments.review_meetings.drafts.facts import Fact, find_place
from taizhang.web.assessments.review_meetings.lookups import find_visible_reports
from taizhang.web.register_lookups import find_readable_entries, log_sealed_views
from taizhang.web.ui.formats import format_day
from taizhang.web.ui.pages import PageRequest, within

# The codes of supplied registers.
COMMITMENTS = "secretary-talks"
HONOURS = "honours"
AWARDS = "recognition"
LONGEST_QUOTE = 60


def list_matters(request: PageRequest, report: Any) -> list[Fact]:
    """List the matters that a user may see and that a report's draft can quote, the most important of a kind first."""
    last = find_last_report(request, report)
    return [
        *_quote_comment(last),
        *_quote_findings(request, report, last),
        *(_quote_commitment(entry, request.today) for entry in find_commitments(request, report)),
        *_quote_decisions(request, report),
        *_quote_awards(request, report),
        *_quote_honours(request, report),
    ]


def find_last_report(request: PageRequest, report: Any) -> Any:
    """Return the organisation's report for the year before that of `report`, or None."""
    year = report.meeting.year - 1
    earlier = find_visible_reports(request).filter(organization=report.organization_id, meeting__year=year)
    return earlier.exclude(meeting__stage=ReviewStage.CALLED_OFF).order_by("meeting__held_on").last()


def find_commitments(request: PageRequest, report: Any) -> Sequence[Entry]:
    """Return the secretary's commitments that ran during the year of `report`."""
    year = Period.of_year(report.meeting.year)
    entries = _select_entries(request, COMMITMENTS).filter(organization=report.organization_id)
    running = entries.filter(counted__due_on__gte=year.first.isoformat(), counted__talked_on__lte=year.last.isoformat())
    return _load(request, running.order_by("year", "serial"))


def _quote_comment(last: Any) -> Iterator[Fact]:
    if last and last.comment:
        words = gettext("The comment on last year's report was: “{comment}”")
        comment = " ".join(last.comment.split())
        yield Fact("comment", words.format(comment=comment), reverse("reviewing:report", args=[last.pk]))


def _quote_findings(request: PageRequest, report: Any, last: Any) -> Iterator[Fact]:
    """Yield last year's findings with what became of them, this year's open ones, and the measures planned for both.

    A finding from the review of last year belongs to that year, even if the meeting was held after New Year.
    """
    year = report.meeting.year
    visible = within(request, Finding.objects.with_state().active(), Permission.FINDINGS_VIEW)
    findings = visible.filter(organization=report.organization_id, raised_at__year__range=(year - 1, year))
    open_first = sorted(findings.order_by("year", "serial"), key=lambda finding: finding.state == FindingState.CLOSED)
    for finding in open_first:
        is_from_review = (
            last and finding.came_to_light == CameToLight.REVIEW and finding.seen_on < report.meeting.held_on
        )
        is_earlier = is_from_review or localdate(finding.raised_at).year < year
        url = reverse("findings:finding", args=[finding.pk])
        if is_earlier or finding.state != FindingState.CLOSED:
            yield Fact("earlier_finding" if is_earlier else "finding", _describe_finding(finding, request.today), url)
        if finding.rectification.measures and finding.state not in (FindingState.HANDED_IN, FindingState.CLOSED):
            words = gettext("To correct “{finding}”, the planned measure is: {measures}.")
            measures = _shorten(finding.rectification.measures)
            yield Fact("measures", words.format(finding=_shorten(finding.words), measures=measures), url)


def _describe_finding(finding: Finding, today: date) -> str:
    if finding.state == FindingState.CLOSED:
        words = gettext("The finding “{finding}” has been corrected and closed.")
    elif finding.state == FindingState.HANDED_IN:
        words = gettext("The correction of the finding “{finding}” awaits acceptance.")
    elif finding.is_overdue(today):
        words = gettext("The finding “{finding}” was to be corrected by {day}, and is still open.")
    else:
        words = gettext("The finding “{finding}” is to be corrected by {day}.")
    return words.format(finding=_shorten(finding.words), day=format_day(finding.rectification.due_on))


def _quote_commitment(entry: Entry, today: date) -> Fact:
    due_on = date.fromisoformat(entry.values["due_on"])
    name = _shorten(entry.name)
    url = _build_entry_url(entry)
    if (step := entry.register.definition.steps.get(entry.step)) and entry.step_on:
        words = gettext("My commitment “{name}” was recorded as “{step}” on {day}.")
        return Fact("kept", words.format(name=name, step=in_words(step.label), day=format_day(entry.step_on)), url)
    if due_on < today:
        words = gettext("My commitment “{name}” was due by {day}, and is not recorded as carried out.")
    else:
        words = gettext("My commitment “{name}” is due by {day}.")
    code = "overdue_commitment" if due_on < today else "commitment"
    return Fact(code, words.format(name=name, day=format_day(due_on)), url)


def _quote_decisions(request: PageRequest, report: Any) -> Iterator[Fact]:
    """Yield the decisions with a deadline that the year's meetings took, as carried out or still open."""
    today = request.today
    decisions = Decision.objects.filter(
        activity__organization=report.organization_id, activity__held_on__year=report.meeting.year
    )
    duties = within(request, Duty.objects.filter(source_id__in=decisions.values("pk")), Permission.DUTIES_VIEW)
    for duty in duties.owed(today).with_progress(today).order_by("due_on", "pk"):
        if duty.stood == "done":
            code, words = "decided", gettext("The decision “{decision}” has been carried out.")
        else:
            code, words = "open_decision", gettext("The decision “{decision}”, due by {day}, is still open.")
        text = words.format(decision=_shorten(duty.title), day=format_day(duty.due_on))
        yield Fact(code, text, reverse("duties:duty", args=[duty.pk]))


def _quote_awards(request: PageRequest, report: Any) -> Iterator[Fact]:
    """Yield the organisation's verified awards and articles of the year."""
    entries = _select_entries(request, AWARDS).filter(organization=report.organization_id)
    verified = entries.filter(opened_on__year=report.meeting.year, step__in=("verified", "published"))
    for entry in _load(request, verified.order_by("serial")):
        words = gettext("Award or article: “{name}” ({giver}).")
        text = words.format(name=_shorten(entry.name), giver=_shorten(entry.values.get("given_by", "")))
        yield Fact("award", text, _build_entry_url(entry))


def _quote_honours(request: PageRequest, report: Any) -> Iterator[Fact]:
    """Yield the honours that members at or below the organisation were awarded in the year, and still hold."""
    year = report.meeting.year
    entries = _select_entries(request, HONOURS).placed(min(report.meeting.held_on, request.today))
    held = entries.under(find_place(request, report).path).filter(~Q(step="withdrawn"), person__isnull=False)
    awarded = held.filter(counted__awarded_on__gte=f"{year}-01-01", counted__awarded_on__lte=f"{year}-12-31")
    for entry in _load(request, awarded.select_related("person").order_by("year", "serial")):
        words = gettext("{name} was awarded “{honour}” by {giver}.")
        honour, giver = (_shorten(entry.values.get(field, "")) for field in ("honour", "given_by"))
        yield Fact("honour", words.format(name=entry.person.name, honour=honour, giver=giver), _build_entry_url(entry))


def _select_entries(request: PageRequest, register: str) -> Any:
    entries = find_readable_entries(request).of(register).active(request.today).select_related("register")
    return entries.alias(counted=select_values(register, request.today))


def _load(request: PageRequest, entries: Any) -> list[Any]:
    loaded = list(entries)
    log_sealed_views(request, loaded)
    return recall_entries(loaded, request.today)


def _build_entry_url(entry: Entry) -> str:
    return reverse("registers:entry", args=[entry.pk])


def _shorten(text: str) -> str:
    """Fit a recorded text into a sentence: on one line, not too long, and without a full stop of its own."""
    return Truncator(" ".join(text.split()).rstrip(".。")).chars(LONGEST_QUOTE)
