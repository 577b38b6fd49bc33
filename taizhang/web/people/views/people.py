"""Show a person."""

from typing import Any
from uuid import UUID

from django.db.models import Count, Q
from django.http import HttpResponse
from django.utils.translation import gettext

from taizhang.domain.access.roles import Permission
from taizhang.domain.orgs.fields import ETHNICITIES
from taizhang.domain.orgs.models import Exemption, Membership, Person, Post
from taizhang.domain.orgs.models.person import Ground, Registration, Sex, Standing
from taizhang.domain.points.balances import person_balance
from taizhang.domain.records.models import STANDING_STATES, Attendance, Presence
from taizhang.domain.reports.fields.scope import Subject
from taizhang.kernel.errors import Refused
from taizhang.web.orgs.context import day_context, url_on_day
from taizhang.web.people.calls import may_call
from taizhang.web.people.labels import REGISTRATION_LABELS, SEX_LABELS, SHORT_GROUND_LABELS, STANDING_LABELS
from taizhang.web.people.lookups import find_person, permissions_over
from taizhang.web.reports.labels import list_printouts
from taizhang.web.ui.formats import format_day
from taizhang.web.ui.pages import PageRequest, page, render_page

VIEW = Permission.PEOPLE_VIEW
EDIT_PERMISSIONS = (Permission.PEOPLE_EDIT, Permission.PEOPLE_REVEAL, Permission.RECORDS_VIEW, Permission.POINTS_VIEW)


@page(VIEW)
def person(request: PageRequest, key: UUID) -> HttpResponse:
    """Show one person in scope."""
    found = find_person(request, key)
    memberships = list(_placed(Membership.objects.filter(person=found), request))
    exemptions = list(Exemption.objects.filter(person=found).order_by("-starts_on"))
    now = next((row for row in memberships if row.holds(request.on)), None)
    context = {
        **person_heading(request, found, "overview"),
        "items": list_record_items(found, now),
        "now": now,
        "note": _note(now),
        "memberships": [(row, STANDING_LABELS[Standing(row.standing)]) for row in memberships],
        "posts": list(_placed(Post.objects.filter(person=found), request)),
        "exemptions": [(row, SHORT_GROUND_LABELS[Ground(row.ground)], row.holds(request.on)) for row in exemptions],
        "attended": _attended(found, request),
        "points": _points(found, request),
        "year": request.on.year,
        "printouts": list_printouts(Subject.MEMBER),
        "may_call": bool(now and found.phone and may_call(request, now.organization_id)),
        "probationary": now is not None and now.standing == Standing.PROBATIONARY,
    }
    return render_page(request, "people/person.html", context)


def person_heading(request: PageRequest, found: Person, current: str) -> dict[str, Any]:
    """Build the heading of every page about one person."""
    base = f"/people/{found.pk}/"
    edits, reveals, records, points = permissions_over(request, found.pk, *EDIT_PERMISSIONS)
    tabs = (
        ("overview", gettext("Overview"), base, True),
        ("ledger", gettext("Ledger"), base + "ledger/", records),
        ("points", gettext("Points"), base + "points/", points),
        ("history", gettext("History"), base + "history/", True),
    )
    return {
        **day_context(request),
        "person": found,
        "trail": [(gettext("People"), url_on_day("/people/", request)), (found.name, None)],
        "views": [
            {"label": label, "url": url_on_day(url, request), "current": name == current}
            for name, label, url, shown in tabs
            if shown
        ],
        "may_edit": edits and request.on == request.today,
        "may_reveal": reveals,
    }


def list_record_items(found: Person, now: Membership | None) -> list[tuple[str, str | None]]:
    """List the 16 items of the national exchange record, numbers masked (rules of 党内统计)."""
    standing = STANDING_LABELS[Standing(now.standing)] if now else None
    floating = format_day(found.floating_since) if found.floating_since else None
    return [
        (gettext("Name of the member"), found.name),
        (gettext("Identity number"), found.id_masked),
        (gettext("Sex"), str(SEX_LABELS[Sex(found.sex)])),
        (gettext("Ethnic group"), ETHNICITIES.get(found.ethnicity, found.ethnicity)),
        (gettext("Birthday"), format_day(found.born_on)),
        (gettext("Education"), found.education),
        (gettext("Standing"), str(standing) if standing else None),
        (gettext("Branch"), now.org_name if now else None),  # type: ignore[attr-defined]  # as placed() gives it
        (gettext("Joined on"), format_day(found.joined)),
        (gettext("Confirmed on"), format_day(found.confirmed)),
        (gettext("Occupation"), found.job),
        (gettext("Telephone"), found.phone_masked),
        (gettext("Address"), gettext("stored, masked") if found.address else None),
        (gettext("Registration status"), str(REGISTRATION_LABELS[Registration(found.registration)])),
        (gettext("Contact lost"), format_day(found.lost_contact_on) if found.lost_contact_on else gettext("no")),
        (gettext("Floating"), f"{floating} {found.floating_to}" if floating else gettext("no")),
    ]


def _note(now: Any) -> str:
    """Return a person's organisation and status."""
    return f"{now.org_name} · {STANDING_LABELS[Standing(now.standing)]}" if now and now.org_name else ""


def _placed(rows: Any, request: PageRequest) -> Any:
    """Dated rows of a person with the organisation's name of today, the latest first."""
    return rows.placed(request.today).select_related("organization").order_by("-starts_on")


def _attended(found: Person, request: PageRequest) -> dict[str, int]:
    """Count the gatherings of the year, as the ledger does: expected, present, on leave, absent; one query."""
    year = Q(activity__held_on__year=request.on.year, activity__held_on__lte=request.on)
    rows = Attendance.objects.filter(year, person=found, activity__submission__state__in=STANDING_STATES)
    counts = Q(counts=True)
    return rows.aggregate(
        expected=Count("pk", filter=counts),
        present=Count("pk", filter=counts & Q(presence=Presence.PRESENT)),
        leave=Count("pk", filter=counts & Q(presence=Presence.LEAVE)),
        uncounted=Count("pk", filter=~counts & Q(presence=Presence.PRESENT)),
    )


def _points(found: Person, request: PageRequest) -> Any:
    """Return the balance of the year; None without a pack."""
    try:
        return person_balance(found.pk, request.on.year)
    except Refused:
        return None
