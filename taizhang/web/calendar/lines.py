"""Offer a planned gathering on its branch's home page, from its day on."""

from collections.abc import Iterator
from functools import partial

from django.utils.translation import gettext

from taizhang.web.additions import Addition, Lookup, ToDo
from taizhang.web.calendar.plans import PlanSummary, find_plans_to_record
from taizhang.web.home.desk import Desk
from taizhang.web.home.sources.records import may_record
from taizhang.web.ui.formats import format_day
from taizhang.web.ui.pages import PageRequest


def list_plans_to_record(request: PageRequest, desk: Desk) -> Iterator[Addition]:
    """Lead those who record to the form that a plan fills in."""
    if may_record(request, desk):
        plans = find_plans_to_record(desk.place.organization_id, request.today)
        yield Lookup(plans, PlanSummary, partial(_describe, request, desk.code))


def _describe(request: PageRequest, code: str, plans: list[PlanSummary]) -> Iterator[ToDo]:
    for plan in plans:
        sentence = gettext("Today: %(kinds)s") if plan.day == request.today else gettext("%(kinds)s of %(day)s")
        what = sentence % {"kinds": plan.kinds, "day": format_day(plan.day, "short")}
        note = " · ".join(filter(None, (plan.details, gettext("its record is filled in for you"))))
        yield ToDo(
            what, note, plan.url, "record", gettext("Record"), plan.record_url(code), urgent=plan.day == request.today
        )
