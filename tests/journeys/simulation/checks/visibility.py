"""A fact appears only where its rule allows, also in previews, in filled forms and as of earlier days."""

import re
from base64 import b64decode
from contextlib import suppress
from datetime import date

from django.test import override_settings

from taizhang.kernel.errors import Refused
from tests.journeys.simulation.checks import Problems, compare
from tests.journeys.simulation.district import STREETS, TOP, District, NoSubject
from tests.journeys.simulation.events.votes import SECRET_OF_A_TALK
from tests.journeys.simulation.model import ONE_DAY
from tests.journeys.simulation.users import BECAUSE, User
from tests.support.factories.filling import blank_form, read_rows
from tests.support.response_texts import read_text

FORM = "a filled form"
OF_A_PERSON = (
    "/people/{key}/",
    "/people/{key}/history/",
    "/people/{key}/withdrawal/",
    "/people/{key}/merge/{other}/",
    "/api/v1/people/{key}/withdrawal",
    "/api/v1/people/{key}/merge/{other}",
    "/dues/members/{key}/",
)
OF_AN_EARLIER_DAY = (
    FORM,
    "/people/{key}/?on={day}",
    "/people/?on={day}&format=xlsx",
    "/api/v1/people?on={day}",
    "/search/?on={day}&q={query}",
    "/people/birthdays/?on={day}",
    "/organizations/{office}/statistics/people/?year={day.year}&on={day}&format=xlsx",
)
ADDRESSES_AT_ONCE = 2


def check_visibility(district: District) -> Problems:
    """Look for each kind of fact at some of the addresses that could show it."""
    for check in (_check_dues, _check_moved_member, _check_moved_branch):
        with suppress(NoSubject):
            yield from check(district)


def check_refused_reveal(district: District) -> Problems:
    """A leader, who may reveal no telephone number, is told so, and not that today's allowance is used up."""
    if not any(member.details_changed_on and not member.ending for member in district.members.values()):
        return
    leader = district.office(colleague=-1)
    filling = leader.upload("fillings", blank_form(("序号", "姓名", "联系电话")), name="通讯录.xlsx")
    try:
        with override_settings(REVEALS_A_DAY=0):
            leader.send(f"fillings/{filling['id']}/file", because=BECAUSE)
    except Refused as refusal:
        yield from compare("the refusal to reveal", refusal.code, "filling.protected", "a leader")
    else:
        yield "the refusal to reveal", "A leader was given a form with telephone numbers."


def _check_dues(district: District) -> Problems:
    """Offices see neither what a member pays nor what was said in a talk."""
    member = district.choose_member(lambda member: member.payments)
    other = district.choose_member(lambda other: other is not member and other.branch == member.branch)
    office = district.office(district.random.choice([TOP, member.branch]))
    marks = [SECRET_OF_A_TALK, *(rf"(?<![\d.:]){re.escape(str(amount))}(?!\d)" for amount in member.dues.values())]
    for pattern in district.random.sample(OF_A_PERSON, ADDRESSES_AT_ONCE):
        if found := re.search("|".join(marks), _read(office, pattern, key=member.pk, other=other.pk)):
            yield f"dues or talks in {pattern}", f"{office.account.username} reads {found[0]}."


def _check_moved_member(district: District) -> Problems:
    """A former branch reads nothing that the next one has recorded, and cannot find the member by it."""
    member = district.choose_member(lambda member: member.details_changed_on)
    later = {stay.branch for stay in member.stays if stay.last >= member.details_changed_on}
    for stay in [stay for stay in member.stays if stay.branch not in later][-1:]:
        secretary = district.secretary(stay.branch)
        values = {"key": member.pk, "office": stay.branch, "day": stay.last, "query": f"139{member.person.job[2:]}"}
        for pattern in district.random.sample(OF_AN_EARLIER_DAY, ADDRESSES_AT_ONCE):
            mark = f"/people/{member.pk}/" if "query" in pattern else member.person.job
            if mark in _read(secretary, pattern, **values):
                yield f"later details in {pattern}", f"The secretary of {stay.branch} reads {mark}."


def _check_moved_branch(district: District) -> Problems:
    """A former office cannot open the roster of a branch that has moved away."""
    branch = district.choose(branch for branch in district.open_branches if len(branch.streets) > 1)
    former = next(street for street in STREETS if street != branch.street)
    elsewhere = {
        row.person.name for row in district.members.values() if any(stay.branch != branch.code for stay in row.stays)
    }
    member = district.choose_member(lambda member: member.person.name not in elsewhere)
    values = {"key": member.pk, "office": former, "day": max(branch.streets) - ONE_DAY, "query": member.person.name}
    for pattern in district.random.sample(OF_AN_EARLIER_DAY, ADDRESSES_AT_ONCE):
        mark = f"/people/{member.pk}/" if "query" in pattern else member.person.name
        if mark in _read(district.office(former), pattern, **values):
            yield f"former roster in {pattern}", f"The office of {former} reads {mark} of {branch.code}."


def _read(user: User, pattern: str, **values) -> str:
    if pattern == FORM:
        return _fill_form(user, values["day"])
    return read_text(user.client.get(pattern.format(**values), follow=True))


def _fill_form(user: User, day: date) -> str:
    filling = user.upload("fillings", blank_form(("序号", "姓名", "性别", "职业")), name="名册.xlsx")
    try:
        user.send(f"fillings/{filling['id']}/answers", answers={"day": day})
        return str(read_rows(b64decode(user.send(f"fillings/{filling['id']}/file")["content"])))
    except Refused as refusal:
        return str(refusal)
