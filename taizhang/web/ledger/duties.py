"""The ledger's list of duties, which shows each duty with its state and its record."""

from collections.abc import Sequence
from dataclasses import replace
from functools import partial
from typing import Any

from django.http import HttpResponseBase
from django.utils.translation import gettext, pgettext_lazy
from django.utils.translation import gettext_lazy as _

from taizhang.core.cache import Sources
from taizhang.core.dimensions import EITHER
from taizhang.core.language import in_words
from taizhang.core.statements import prepare
from taizhang.domain.access import policy
from taizhang.domain.access.roles import Permission
from taizhang.domain.counts.indicators.duties.programme import THREE_MEETINGS, THREE_MEETINGS_LABEL
from taizhang.domain.duties.models import Duty
from taizhang.domain.duties.models.duty import STATE_RELATIONS, DutyQuerySet
from taizhang.domain.duties.outcomes import Outcome
from taizhang.domain.duties.packfile.pack import PackFile
from taizhang.domain.duties.packs.in_force import find_pack
from taizhang.domain.duties.packs.programmes import find_programme
from taizhang.domain.insights.words import join_names
from taizhang.domain.orgs.kind_rules import BRANCHES
from taizhang.kernel.period_kind import PeriodKind
from taizhang.kernel.periods import Period
from taizhang.web.duties.labels import (
    WORKBOOK_WORDING,
    describe_duty,
    describe_state,
    full_duty_name,
    name_with_period,
    requirement_choices,
)
from taizhang.web.duties.lists import (
    ALL,
    DECISION,
    SHOWN,
    STATE_OPTIONS,
    DutyFilter,
    count_states,
    find_chosen_path,
    find_visible_duties,
    rank_by_urgency,
)
from taizhang.web.duties.next_step import choose_badge
from taizhang.web.duties.reminders import REMINDED_STATES, describe_owed_duties
from taizhang.web.duties.states import DUTY_FIELDS, describe_record, find_record_id, with_state
from taizhang.web.ledger.head import VIEW, LedgerHeader
from taizhang.web.reminders.lists import MOST_LISTED, ReminderList, build_reminder_list, may_remind, with_contacts
from taizhang.web.ui.formats import format_period
from taizhang.web.ui.lists.chips import build_chips
from taizhang.web.ui.lists.filters import Options
from taizhang.web.ui.lists.tables import ALWAYS, ASKED, Column, Count, Line, Table
from taizhang.web.ui.lists.views import FILE_FORMATS, Listing, render_list
from taizhang.web.ui.locked_periods import show_as_locked
from taizhang.web.ui.pages import PageRequest, page, tree_day
from taizhang.web.ui.readers import find_own_subtree


@page(VIEW)
def duty_list(request: PageRequest) -> HttpResponseBase:
    """List the duties due in a period. When filtered to unrecorded duties, also offer to send reminders."""
    head = LedgerHeader(request)
    chosen = DutyFilter.from_query(request.GET)
    path = find_chosen_path(request, chosen)
    days = chosen.find_days(request.on)
    rules = find_pack(tree_day(request))
    place = head.place
    locked_on = show_as_locked(request, place, days if chosen.period or chosen.until else None)

    is_behind = chosen.state in REMINDED_STATES
    reminds = is_behind and place is not None and may_remind(request, place.kind, request.on)
    is_export = request.GET.get("format") in FILE_FORMATS
    is_grouped = reminds and not (chosen.sort or chosen.columns) and not is_export
    has_contacts = reminds or "secretary" in chosen.columns
    table = _build_table(request, rules, reminds)
    if has_contacts:
        table = replace(table, fields=(*table.fields, "secretary"))
    if is_grouped:
        table = replace(table, order=("org_path", *table.order))
    listing = _build_listing(head, table, chosen, path, is_export=is_export)

    context: dict[str, object] = {
        "head": head,
        "asked": chosen,
        "days": days,
        "rules": rules,
        "locked_on": locked_on,
        "describe": partial(describe_duty, has_note=False),
        "record_of": find_record_id,
        "name_with_period": name_with_period,
        "choose_badge": choose_badge,
        "last_day": chosen.find_last_day(days, request.on),
        "may_waive": policy.may(request.account, Permission.DUTIES_WAIVE, on=request.today),
    }
    rows = prepare(select_rows, request, chosen, path).select_related(*STATE_RELATIONS)
    if reminds:
        context |= {"list_behind": partial(_list_behind, request, chosen, path), "is_grouped": is_grouped}
    if has_contacts:
        rows = rows.then(with_contacts, request.on)
    return render_list(request, listing, chosen, rows, options=list_options(request, head, chosen), context=context)


def _build_listing(
    head: LedgerHeader, table: Table, chosen: DutyFilter, path: str | None, *, is_export: bool
) -> Listing:
    """Build the `Listing` of duties. The page also gets counts by state, and a branch's own page is simplified."""
    if head.is_own and not is_export:
        table = _name_rows_by_duty(table)
    listing = Listing(_("Duties"), table, "ledger/duties.html", former_address="/ledger/")
    if not is_export:
        is_long = head.place is not None and head.place.kind not in BRANCHES
        listing = _add_counts(head.request, replace(listing, cached=is_long), chosen, path)
    if head.is_own:
        listing = replace(listing, chips=())  # The counts on the chips would differ from the number on the home page.
    return listing


def select_rows(request: PageRequest, chosen: DutyFilter, path: str | None) -> DutyQuerySet:
    """Select the duties for the ledger's list, annotated with their states and records."""
    return with_state(find_visible_duties(request, chosen, path), request.on)


def list_options(request: PageRequest, head: LedgerHeader, chosen: DutyFilter) -> dict[str, Options]:
    """Return the choices of requirement, period, project and organisation for the filter of the list of duties."""
    day = tree_day(request)
    requirements = requirement_choices(chosen.find_days(request.on).last) or requirement_choices(day)
    if dict(requirements).keys() >= set(THREE_MEETINGS):
        requirements.append((EITHER.join(THREE_MEETINGS), str(THREE_MEETINGS_LABEL)))
    names = dict(requirements)
    if EITHER in chosen.institution and chosen.institution not in names:
        codes = chosen.institution.split(EITHER)
        requirements.append((chosen.institution, join_names([names.get(code, code) for code in codes])))
    year = Period.of_year(day.year)
    periods = dict.fromkeys(
        filter(None, (year, *year.split(PeriodKind.QUARTER), *year.split(PeriodKind.MONTH), chosen.period))
    )
    default = gettext("Chosen days") if chosen.since or chosen.until else gettext("This month")
    return {
        "institution": [*requirements, (ALL, gettext("All requirements")), (DECISION, gettext("Decisions"))],
        "period": [("", default), *((str(period), format_period(period)) for period in periods)],
        "project": [(project.code, in_words(project.name)) for project in find_programme(day).projects],
        "organization": [(head.code, head.place.short_name)] if head.place else [],
    }


def _list_behind(request: PageRequest, chosen: DutyFilter, path: str | None, lines: Sequence[Line]) -> ReminderList:
    duties = chosen.apply(find_visible_duties(request, chosen, path))
    keys = list(duties.order_by().values_list("pk", flat=True)[: MOST_LISTED + 1])
    paths = duties.order_by().values_list("org_path", flat=True)
    return build_reminder_list(request, describe_owed_duties, keys, {line.row.pk for line in lines}, paths)


def _add_counts(request: PageRequest, listing: Listing, chosen: DutyFilter, path: str | None) -> Listing:
    """Return `listing` with a filter button and count for each duty state, and with urgent duties sorted first.

    The total number of rows is also set if it can be derived from these counts.
    """
    sources: Sources = (path,) if path else find_own_subtree(request.account, request.today)
    totals = count_states(request, chosen, path, sources)
    chips = build_chips(
        "state", [(code, STATE_OPTIONS[code]) for code in SHOWN], alarm=("overdue", "false_record"), counts=totals
    )
    number = totals.get(chosen.state) if chosen.state else sum(totals.values())
    count = None if number is None else Count(number)
    urgent = () if chosen.state in (*SHOWN, "undone") else rank_by_urgency
    return replace(listing, chips=chips, count=count, urgent=urgent, sources=sources)


def _build_table(request: PageRequest, rules: PackFile | None, reminds: bool) -> Table:
    """Build the columns of the list of duties.

    The page shows each duty's record by default, but an export has those columns only on request.
    """
    on_page = ASKED if reminds or request.GET.get("format") in FILE_FORMATS else ALWAYS
    grace = pgettext_lazy("workbook", "Grace until")
    closing = pgettext_lazy("workbook", "Books close on")
    return Table(
        (
            Column("organization", _("Organisation"), "org_name", by=("org_path",), width="wide"),
            Column("name", _("Duty"), lambda duty: full_duty_name(duty, rules), by=("institution",)),
            Column("occurrence", _("For the period"), _write_period, by=("occurrence",)),
            Column("due_on", _("Due on"), by=("due_on",)),
            Column(
                "state",
                _("State"),
                lambda duty: describe_state(duty, request.on)[1],
                exported=lambda duty: describe_state(duty, request.on, WORKBOOK_WORDING)[1],
            ),
            Column("grace_until", _("Overdue after"), "last_day", by=("grace_until",), shown=ASKED, heading=grace),
            Column("closes_on", _("Can be recorded until"), by=("closes_on",), shown=ASKED, heading=closing),
            Column("secretary", _("Secretary"), shown=ALWAYS if reminds else ASKED),
            Column("record_title", _("Record"), partial(_write_record, request), shown=on_page),
            Column("held_on", _("Held on"), by=("held_on",), shown=on_page),
            Column("learnt_at", _("Time of approval"), by=("learnt_at",), shown=ASKED),
        ),
        order=("due_on", "institution", "id"),
        phone=("name", "due_on"),
        fields=(*DUTY_FIELDS, "closes_on"),
    )


def _name_rows_by_duty(table: Table) -> Table:
    """Hide the organisation and period columns in a branch's own list, where duty names include the period."""
    hidden_keys = ("organization", "occurrence")
    columns = tuple(replace(column, shown=ASKED) if column.key in hidden_keys else column for column in table.columns)
    return replace(table, columns=columns, head="name", phone=("due_on",))


def _write_period(duty: Duty) -> str:
    """Return the formatted period of a duty, or "" if the duty does not come from a requirement."""
    return "" if duty.source_id else format_period(duty.occurrence)


def _write_record(request: PageRequest, duty: Any) -> str:
    """Return the text of a duty's "Record" column, without repeating the "State" column."""
    if duty.outcome == Outcome.WAITING:
        return gettext("Open the record") if find_record_id(duty) else ""
    return "" if duty.outcome == Outcome.UNRECORDED and duty.explained else describe_record(duty, request.on)
