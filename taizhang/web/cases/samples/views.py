"""Show samples for peer review, draw them, and answer them."""

from typing import Any
from uuid import UUID

from django.db.models import Count, OuterRef, QuerySet, Subquery
from django.db.models.functions import Coalesce
from django.http import HttpResponse
from django.urls import reverse
from django.utils.translation import gettext

from taizhang.domain.access import policy
from taizhang.domain.access.models import has_left
from taizhang.domain.access.roles import Permission
from taizhang.domain.cases.actions.peer_review import ReadingEntry, decline_reading, draw_samples, store_reading
from taizhang.domain.cases.anonymity import anonymize_record
from taizhang.domain.cases.models import Reading, Sample, SampleDraw
from taizhang.domain.cases.peer_review import build_proof, count_peer_answers
from taizhang.domain.duties.packs import find_pack
from taizhang.domain.orgs.models import Placement
from taizhang.kernel.drawing import share
from taizhang.kernel.errors import N_, Refused
from taizhang.kernel.period_kind import Kind
from taizhang.kernel.period_words import read_period
from taizhang.kernel.periods import Period
from taizhang.web.cases.samples.forms import QUESTIONS, ReadingForm
from taizhang.web.duties.labels import short_names
from taizhang.web.ui.documents import serve_proof
from taizhang.web.ui.http import see_other, show_message
from taizhang.web.ui.lists.paging import cap_rows
from taizhang.web.ui.pages import PageRequest, page, render_page, within
from taizhang.web.ui.shortcuts import catch_refusal, first_or_refuse, render_form

MONTHS, OWN = 12, 24


@page(Permission.SAMPLES_VIEW)
def samples(request: PageRequest) -> HttpResponse:
    """Show the last twelve draws, the findings in scope, and the readings of the user's branch."""
    draws = SampleDraw.objects.defer("population").annotate(
        drawn=_number(Sample.objects.all()), read=_number(Reading.objects.filter(read_at__isnull=False))
    )[:MONTHS]
    names = short_names(find_pack(request.today))
    last = Period.containing(request.today, Kind.MONTH).previous
    context = {
        "draws": list(draws),
        "answers": [
            (names.get(answers.institution, answers.institution), answers)
            for answers in count_peer_answers(_given(request))
        ],
        "own": _own(request),
        "questions": QUESTIONS,
        "may_draw": policy.may(request.account, Permission.SAMPLES_DRAW, on=request.today),
        "last": last,
        "drawn_last": SampleDraw.objects.filter(month=str(last)).exists(),
    }
    return render_page(request, "cases/samples/samples.html", context)


@page(Permission.SAMPLES_DRAW, methods=("POST",))
def drawing(request: PageRequest) -> HttpResponse:
    """Draw the sample of a month."""
    draw = draw_samples(month=read_period(request.POST.get("month", "")), by=request.by)
    values = {"month": draw.month.replace("-M", "-"), "count": draw.samples.count()}
    show_message(request, gettext("The sample for %(month)s has been drawn: %(count)s records.") % values)
    return see_other(reverse("sample_draw", args=[draw.month]))


@page(Permission.SAMPLES_VIEW)
def one_draw(request: PageRequest, month: str) -> HttpResponse:
    """Show one draw so that anyone can repeat it: seed, rule, and how many of how many in each street."""
    draw = _find(month)
    parts = Placement.objects.filter(organization__code__in=draw.population).order_by("starts_on")
    names = dict(parts.values_list("organization__code", "short_name"))
    counts = [
        (code, names.get(code, ""), len(keys), share(len(keys), draw.percent))
        for code, keys in sorted(draw.population.items())
    ]
    unread = draw.samples.exclude(readings__in=Reading.objects.standing()).count()
    return render_page(request, "cases/samples/draw.html", {"draw": draw, "counts": counts, "unread": unread})


@page(Permission.SAMPLES_VIEW)
def draw_file(request: PageRequest, month: str) -> HttpResponse:
    """Return the file to repeat the draw with."""
    return serve_proof(build_proof(_find(month)), month)


@page(signed_in=True)
def my_sample(request: PageRequest) -> HttpResponse:
    """Show the record drawn for the user; none in most months."""
    return _page(request, _waiting(request).first(), ReadingForm())


@page(signed_in=True, methods=("POST",))
def reading(request: PageRequest, key: UUID) -> HttpResponse:
    """Say what was found."""
    own_reading = _find_own_reading(request, key)
    form = ReadingForm(request.POST)
    if form.is_valid():
        with catch_refusal(form):
            store_reading(reading=own_reading, entry=ReadingEntry(**form.cleaned_data), by=request.by)
            show_message(request, gettext("Thank you. The branch can see your comments, but not your name."))
            return _back()
    return _page(request, own_reading, form)


@page(signed_in=True, methods=("POST",))
def declining(request: PageRequest, key: UUID) -> HttpResponse:
    """Decline a reading; someone else is drawn."""
    decline_reading(reading=_find_own_reading(request, key), because=request.POST.get("words", ""), by=request.by)
    show_message(request, gettext("Declined. Another person will be drawn. No statistics are kept on this."))
    return _back()


def _number(rows: QuerySet[Any]) -> Any:
    """Count the rows that belong to a draw; separately, since two joins would multiply each other."""
    draw_rows = rows.filter(draw=OuterRef("pk")).order_by().values("draw")
    return Coalesce(Subquery(draw_rows.annotate(count=Count("pk")).values("count")), 0)


def _given(request: PageRequest) -> Any:
    """Return the readings of records in scope; two queries."""
    reached = within(request, Sample.objects.all(), Permission.SAMPLES_VIEW)
    return Reading.objects.done().filter(sample__in=reached.values("pk")).select_related("sample__activity")


def _own(request: PageRequest) -> Any:
    """Return the readings of the user's branch, for those who record there."""
    organizations = policy.reached(request.account, Permission.RECORDS_WRITE, on=request.today)
    rows = Reading.objects.done().filter(sample__organization__in=organizations)
    return cap_rows(rows.select_related("sample__activity", "draw").order_by("-read_at"), OWN)


def _find(month: str) -> SampleDraw:
    refusal = Refused(
        N_("No sample was drawn for {month}."),
        N_("Find it in the list of samples."),
        code="samples.draw.unknown",
        month=month[:20],
    )
    return first_or_refuse(SampleDraw.objects.filter(month=month), refusal)


def _waiting(request: PageRequest) -> Any:
    rows = Reading.objects.waiting().filter(~has_left(request.today), person=request.account.person_id)
    return rows.select_related("sample__activity", "sample__organization", "draw")


def _find_own_reading(request: PageRequest, key: UUID) -> Reading:
    """Find what was drawn for the user; refuse anything else."""
    refusal = Refused(
        N_("No such record was selected for you to review."),
        N_("The records for you to review are on this page."),
        code="samples.unknown",
    )
    own_reading: Reading = first_or_refuse(_waiting(request).filter(pk=key), refusal)
    return own_reading


def _page(request: PageRequest, own_reading: Reading | None, form: ReadingForm) -> HttpResponse:
    context: dict[str, Any] = {"reading": own_reading}
    if own_reading is not None:
        record = anonymize_record(own_reading.sample)
        names = short_names(find_pack(own_reading.sample.activity.held_on))
        context |= {"seen": record, "kinds": [names.get(code, code) for code in record.institutions]}
    return render_form(request, "cases/samples/mine.html", form, context)


def _back() -> HttpResponse:
    return see_other(reverse("samples_mine"))
