"""The list of members who complete 50 years in the Party by a day, and do not have the medal for it yet."""

import tomllib
from dataclasses import dataclass, replace
from datetime import date, timedelta
from functools import cache, partial
from pathlib import Path
from typing import Any

from django.db.models import Count, Exists, OuterRef, Q, QuerySet
from django.http import HttpResponseBase
from django.utils.translation import gettext, pgettext_lazy
from django.utils.translation import gettext_lazy as _

from taizhang.core.language import join_sentences
from taizhang.domain.access.roles import Permission
from taizhang.domain.orgs.search import matches_words
from taizhang.domain.records.birthdays import find_members
from taizhang.domain.registers.calculation.past_values import select_values
from taizhang.domain.registers.catalogue.sealing import find_sealed_versions
from taizhang.domain.registers.models import Entry, StepTaken
from taizhang.kernel.periods import add_years
from taizhang.web.orgs.people.lookups import annotate_reach
from taizhang.web.ui.formats import format_day, format_number
from taizhang.web.ui.lists.chips import Chip
from taizhang.web.ui.lists.filters import Filter, applied_by_view, condition
from taizhang.web.ui.lists.tables import Column, Table
from taizhang.web.ui.lists.views import Listing, render_list
from taizhang.web.ui.pages import PageRequest, find_organization, page, tree_day, within

YEARS = 50
HONOURS = "honours"  # The code of the supplied register of honours.
WITHDRAWN = "withdrawn"  # The code of its step that withdraws an honour.
EARLIEST_DAY = date(1971, 7, 1)  # The Party was founded 50 years before.
NEW_LABEL = _("Newly reaching 50 years")


@dataclass(frozen=True)
class MedalFilter(Filter):
    """The filter of the members who complete 50 years. `until` defaults to the next 1 July."""

    q: str = condition(
        pgettext_lazy("person", "Name"),
        lambda rows, words: rows.filter(matches_words(words, "person__search")),
        default="",
        type="search",
    )
    organization: str = condition(_("Organisation"), applied_by_view, default="", type="hidden")
    until: date | None = condition(_("50 years by"), applied_by_view, default=None, type="date", front=True)
    is_new: bool = condition(NEW_LABEL, applied_by_view, default=False, type="checkbox")
    on: date | None = None


@page(Permission.PEOPLE_VIEW)
def medal_list(request: PageRequest) -> HttpResponseBase:
    """List the members who joined at least 50 years before the chosen day, without those who have the medal."""
    chosen = MedalFilter.from_query(request.GET)
    until = max(chosen.until or find_next_founding_day(request.on), EARLIEST_DAY)
    members: Any = within(request, find_members(tree_day(request)))
    place = find_organization(request, chosen.organization) if chosen.organization else None
    if place:
        members = members.under(place.path)
    has_years = Q(person__joined_on__lte=find_last_joining_day(until))
    has_medal = _has_medal(request.on)
    counts = members.order_by().aggregate(
        listed=Count("pk", filter=has_years & ~has_medal),
        new=Count("pk", filter=has_years & ~has_medal & Q(person__joined_on__gte=_find_first_new_day(until))),
        awarded=Count("pk", filter=has_years & has_medal),
        unknown=Count("pk", filter=Q(person__joined_on=None)),
    )
    rows = annotate_reach(request, members.filter(has_years, ~has_medal).select_related("person"), tree_day(request))
    note = gettext("Members who will have been in the Party for 50 years by {day}, counted from the day of joining.")
    total = gettext("In all: {listed}. Of these, {new} reach 50 years within the year before that day.").format(
        listed=format_number(counts["listed"]), new=format_number(counts["new"])
    )
    listing = Listing(
        _("50 years in the Party"),
        _build_table(until),
        "birthdays/medals.html",
        note=join_sentences(note.format(day=format_day(until)), total),
        chips=(Chip(NEW_LABEL, "is_new", True),),
        select=_select_new,
    )
    context = {"chosen": chosen, "counts": counts, "sentence": listing.note}
    options = {"organization": [(chosen.organization, place.short_name)] if place else []}
    return render_list(request, listing, replace(chosen, until=until), rows, options=options, context=context)


def find_next_founding_day(on: date) -> date:
    """Return the first 1 July that is not before `on`. The medal is usually awarded on that day."""
    this_year = date(on.year, 7, 1)
    return this_year if on <= this_year else add_years(this_year, 1)


def find_last_joining_day(until: date) -> date:
    """Return the last day of joining that gives 50 years by `until`. 29 February counts as the 28th."""
    day = add_years(until, -YEARS)
    following = day + timedelta(days=1)
    return following if (following.month, following.day) == (2, 29) else day


def _find_first_new_day(until: date) -> date:
    """Return the first day of joining that did not yet give 50 years one year before `until`."""
    return find_last_joining_day(add_years(until, -1)) + timedelta(days=1)


def _select_new(rows: QuerySet[Any], chosen: MedalFilter) -> QuerySet[Any]:
    if chosen.is_new and chosen.until:
        return rows.filter(person__joined_on__gte=_find_first_new_day(chosen.until))
    return rows


def _has_medal(on: date) -> Q:
    """Build the condition that the member's honours include the medal on the day `on`, whoever entered it."""
    withdrawals = StepTaken.objects.active(on).filter(entry=OuterRef("pk"), step=WITHDRAWN, confirmed=True)
    honours = Entry.objects.of(HONOURS).active(on).exclude(register__in=list(find_sealed_versions()))
    honours = honours.alias(counted=select_values(HONOURS, on, "honour"))
    medals = honours.filter(~Exists(withdrawals), counted__honour__regex=_load_medal_name())
    return Q(Exists(medals.filter(person=OuterRef("person"))))


@cache
def _load_medal_name() -> str:
    return str(tomllib.loads(Path(__file__).with_suffix(".toml").read_text("utf-8"))["name"])


def _build_table(until: date) -> Table:
    return Table(
        (
            Column("name", pgettext_lazy("person", "Name"), "person.name", by=("person__sort_key",)),
            Column("org_name", _("Organisation"), by=("org_path",), width="wide"),
            Column("joined_on", _("Joined on"), "person.joined", by=("person__joined_on",), is_kept=True),
            Column("years", _("Years since joining"), partial(_count_years, until), align="end", is_kept=True),
            Column("remark", _("Good to know"), partial(_explain, until), width="wide"),
        ),
        order=("org_path", "person__joined_on", "id"),
        phone=("joined_on", "years", "org_name", "remark"),
    )


def _count_years(until: date, membership: Any) -> int:
    joined_on: date = membership.person.joined_on
    years = until.year - joined_on.year
    return years if add_years(joined_on, years) <= until else years - 1


def _explain(until: date, membership: Any) -> str:
    """Mark a member who newly reaches 50 years, or warn if the unknown day in the month of joining decides this."""
    person = membership.person
    if person.joined_month_only and person.joined_on == find_last_joining_day(until).replace(day=1):
        return gettext("Only the month of joining is known. Check the day in the member's file.")
    return str(NEW_LABEL) if person.joined_on >= _find_first_new_day(until) else ""
