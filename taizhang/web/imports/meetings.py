"""Show what has become of imported meetings, and let the district accept their source's days of entry."""

from dataclasses import dataclass
from datetime import date
from uuid import UUID

from django.db.models import Count, Max, Q
from django.http import HttpResponse
from django.urls import reverse
from django.utils.translation import gettext

from taizhang.domain.access import policy
from taizhang.domain.access.roles import Permission
from taizhang.domain.orgs.models import ImportRun
from taizhang.domain.orgs.models.import_run import ImportState
from taizhang.domain.records.actions.imports import decide_entry_days
from taizhang.domain.records.claims import IN_DOUBT
from taizhang.domain.records.imports.import_kind import KIND
from taizhang.domain.records.imports.queries import (
    ACCEPTS_ENTRY_DAYS,
    IS_ACCEPTED,
    find_depending_on_entry_days,
    find_imported,
    find_with_entry_days,
)
from taizhang.domain.records.models import Activity, ActivityQuerySet, Claim
from taizhang.kernel.errors import N_, Refused
from taizhang.kernel.workflow import State
from taizhang.web.ui.formats import format_number
from taizhang.web.ui.http import see_other, show_message
from taizhang.web.ui.pages import PageRequest, page, within
from taizhang.web.ui.shortcuts import first_or_refuse


@dataclass(frozen=True, slots=True)
class ImportedMeetings:
    """The records of an import that the reader may see, by their states and by the day that counts for them."""

    total: int = 0
    waiting: int = 0
    approved: int = 0
    returned: int = 0
    doubted: int = 0  # They are approved, but leave a duty in doubt.
    accepted: int = 0
    dated: int = 0  # The source says that they were entered before the import.
    depending: int = 0  # They keep a deadline only by that day.
    ledger_year: int | None = None  # of the last meeting, unless that is the running year
    lacks_reviewer: bool = False  # Nobody but the importer can review those that wait.
    may_accept: bool = False
    may_review: bool = False


def describe_meetings(request: PageRequest, run: ImportRun) -> ImportedMeetings | None:
    """Count the records of an import; None if it is of another kind."""
    if run.kind != KIND:
        return None
    if run.state != ImportState.APPLIED:
        return ImportedMeetings()
    records = within(request, find_imported(run.pk), Permission.RECORDS_VIEW)
    states = {"waiting": State.SUBMITTED, "approved": State.APPROVED, "returned": State.RETURNED}
    counts = {name: Count("pk", filter=Q(submission__state=state)) for name, state in states.items()}
    may_review = policy.may(request.account, Permission.RECORDS_REVIEW, on=request.today)
    last_day = records.aggregate(last=Max("held_on"))["last"] or request.today
    return ImportedMeetings(
        **records.aggregate(total=Count("pk"), accepted=Count("pk", filter=IS_ACCEPTED), **counts),
        doubted=records.approved().filter(pk__in=Claim.objects.filter(IN_DOUBT).values("activity")).count(),
        dated=find_with_entry_days(records).count(),
        depending=find_depending_on_entry_days(records).count(),
        ledger_year=last_day.year if last_day.year != request.today.year else None,
        lacks_reviewer=_lacks_reviewer(records, run, request.today),
        may_accept=policy.may(request.account, ACCEPTS_ENTRY_DAYS, on=request.today),
        may_review=may_review and run.offered_by_id != request.account.person_id,
    )


def _lacks_reviewer(records: ActivityQuerySet, run: ImportRun, on: date) -> bool:
    owner = records.waiting().values_list("organization_id", flat=True).first()
    if owner is None:
        return False
    return set(policy.holders(Permission.RECORDS_REVIEW, on=on, organization_id=owner)) <= {run.offered_by_id}


def get_meeting_import(request: PageRequest, key: UUID) -> ImportRun:
    """Find an applied import of meetings whose records all lie where the user accepts days of entry."""
    refusal = Refused(
        N_("This import does not exist or you do not have access to it."),
        N_("Find it in the list of imports."),
        code="imports.unknown",
    )
    reached = policy.reached(request.account, ACCEPTS_ENTRY_DAYS, on=request.today)
    elsewhere = Activity.objects.filter(import_id=key).exclude(organization__in=reached)
    runs = ImportRun.objects.filter(pk=key, kind=KIND, state=ImportState.APPLIED)
    run: ImportRun = first_or_refuse(runs.exclude(pk__in=elsewhere.values("import_id")), refusal)
    return run


@page(ACCEPTS_ENTRY_DAYS, methods=("POST",))
def entry_days(request: PageRequest, key: UUID) -> HttpResponse:
    """Accept the source's days of entry for the records of an import, or withdraw that."""
    run = get_meeting_import(request, key)
    accepted = request.POST.get("accepted") == "yes"
    count = decide_entry_days(run=run, accepted=accepted, by=request.by)
    if accepted:
        message = gettext("Records that now count from the source's day of entry: {count}.")
    else:
        message = gettext("Records that count from the day of the import again: {count}.")
    show_message(request, message.format(count=format_number(count)))
    return see_other(reverse("imports_one", args=[run.pk]))
