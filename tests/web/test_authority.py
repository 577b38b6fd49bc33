"""An office decides nothing about itself and undoes nothing of a higher office, and its pages offer neither."""

from datetime import date, timedelta

import pytest
from django.urls import reverse

from taizhang.domain.access.authority import Authority
from taizhang.domain.access.roles import Permission, Reach, Role
from taizhang.domain.anomalies.actions import judge_anomaly
from taizhang.domain.anomalies.models import Anomaly, AnomalyKind, Says
from taizhang.domain.duties.actions import waivers
from taizhang.domain.duties.models import Duty
from taizhang.domain.orgs.actions.posts import appoint_person
from taizhang.domain.orgs.kinds import PostKind
from taizhang.domain.records.actions import reviews
from taizhang.domain.records.queries import preview_approvals
from taizhang.domain.reports.actions.reports import draft_report
from taizhang.kernel.ids import uuid7
from taizhang.kernel.periods import Period
from tests.domain.refusals import refused
from tests.support.factories import access, assignments
from tests.support.factories.orgs import FOUNDED, SEED
from tests.support.scenarios.district import MOMENT, actor, gathering
from tests.web.signed import browser_of

pytestmark = pytest.mark.slow
OWN = "access.own-matter"
ABOVE = "access.decided-above"


def list_offers(town, page: str, route: str, key) -> list[bool]:
    """Say whether a page offers a route to the street, and to the district."""
    responses = [
        browser_of(user).get(reverse(page, args=[key])) for user in (town.street_officer, town.district_officer)
    ]
    assert [response.status_code for response in responses] == [200, 200]
    return [f'action="{reverse(route, args=[key])}' in response.text for response in responses]


def test_only_the_highest_office_of_a_user_is_their_own_and_the_district_has_none(town):
    def list_own(account):
        authority = Authority(actor(account), Permission.DUTIES_WAIVE)
        return [row for row in (town.district, town.street, town.community, town.first) if authority.is_own(row.pk)]

    account = access.grant(role=Role.OFFICE, over=town.community).person.account
    access.grant(account, Role.LEADER, town.district)
    assert list_own(account) == [town.community]
    access.grant(account, Role.OFFICE, town.street)
    assert list_own(account) == [town.street]
    assert list_own(town.district_officer) == []


def test_a_colleague_who_also_works_for_the_district_decides_for_the_street(town):
    colleague = access.grant(role=Role.DISTRICT_OFFICE, over=town.district).person
    authority = Authority(actor(town.street_officer), Permission.DUTIES_WAIVE)
    assert authority.find_obstacle(town.first.pk, colleague.pk, MOMENT).code == ABOVE
    access.grant(colleague.account, Role.OFFICE, town.street)
    assert authority.find_obstacle(town.first.pk, colleague.pk, MOMENT) is None


def test_a_street_neither_waives_its_own_duty_nor_answers_its_explanation(town):
    own = Duty.objects.filter(organization=town.street).earliest("due_on")
    below = Duty.objects.filter(organization=town.first).earliest("due_on")
    street = actor(town.street_officer)
    assert list_offers(town, "duties:duty", "duties:waiver", own.pk) == [False, True]
    with refused(OWN):
        waivers.waive_duty(duty=own, because="防汛", by=street)
    result = waivers.waive_duties(duty_ids=[own.pk, below.pk], because="防汛", by=street)
    assert (result.possible, [why.code for _duty, why in result.refused]) == ((below,), [OWN])
    overdue = street.later(MOMENT + (own.grace_until - street.on) + timedelta(days=1))
    waivers.explain_duties(duty=own, words="防汛", by=overdue)
    with refused(OWN):
        waivers.answer_explanations(duties=[own.pk], words="已了解", noted=True, by=overdue)


def test_a_street_neither_withdraws_a_waiver_of_the_district_nor_repeats_one_that_it_withdrew(town):
    duty = Duty.objects.filter(organization=town.first).earliest("due_on")
    street = actor(town.street_officer)
    district = actor(town.district_officer)
    waivers.waive_duty(duty=duty, because="防汛", by=district)
    assert list_offers(town, "duties:duty", "duties:withdrawal", duty.pk) == [False, True]
    with refused(ABOVE):
        waivers.withdraw_waiver(duty=duty, because="仍需完成", by=street)
    waivers.withdraw_waiver(duty=duty, because="仍需完成", by=district)

    # The street may waive again until the district withdraws a waiver of the street.
    for withdrawer in (street, district):
        waivers.waive_duty(duty=duty, because="防汛", by=street)
        waivers.withdraw_waiver(duty=duty, because="仍需完成", by=withdrawer)
    with refused(ABOVE):
        waivers.waive_duty(duty=duty, because="防汛", by=street)
    assert waivers.waive_duties(duty_ids=[duty.pk], because="防汛", by=street).possible == ()
    assert list_offers(town, "duties:duty", "duties:waiver", duty.pk) == [False, True]
    waivers.waive_duty(duty=duty, because="防汛", by=district)


def test_a_street_does_not_review_the_record_of_its_own_committee(town):
    clerk = access.grant(role=Role.RECORDER, over=town.street, reach=Reach.OWN).person
    appoint_person(
        person=town.leader.person, organization=town.street, kind=PostKind.SECRETARY, starts_on=FOUNDED, by=SEED
    )
    duty = Duty.objects.filter(organization=town.street).earliest("due_on")
    key = gathering(town, duty.institution, of=town.street, by=clerk.account).submission_id
    street = actor(town.street_officer)
    assert list_offers(town, "reviews:review", "reviews:approval", key) == [False, True]
    assert [skipped.why.code for skipped in preview_approvals([key], street).skipped] == [OWN]
    with refused(OWN):
        reviews.approve_records(submission_ids=[key], by=street)


def test_a_street_undoes_neither_a_return_nor_an_approval_of_the_district(town):
    key = gathering(town).submission_id
    district = actor(town.district_officer)
    reviews.send_back_record(submission_id=key, because="缺记录", by=district)
    assert list_offers(town, "reviews:review", "reviews:recall", key) == [False, True]
    with refused(ABOVE):
        reviews.recall_record(submission_id=key, by=actor(town.street_officer))
    reviews.recall_record(submission_id=key, by=district)
    reviews.approve_records(submission_ids=[key], by=district)
    with refused(ABOVE):
        reviews.undo_approvals(submission_ids=[key], because="有误", by=actor(town.street_officer))


def test_a_street_clears_neither_its_own_anomaly_nor_one_that_the_district_judged(town):
    values = {"kind": AnomalyKind.BUNCHING, "happened_on": date(2018, 5, 16), "since": date(2018, 4, 1)}
    values |= {"count": 5, "whole": 5, "noticed_at": MOMENT}
    own, below = (Anomaly.objects.create(id=uuid7(), organization=row, **values) for row in (town.street, town.first))
    judge_anomaly(anomaly=below, says=Says.UNCLEAR, words="请说明", by=actor(town.district_officer))
    for anomaly, code in ((own, OWN), (below, ABOVE)):
        with refused(code):
            judge_anomaly(anomaly=anomaly, says=Says.ALL_RIGHT, words="属实", by=actor(town.street_officer))
    assert list_offers(town, "oddities:oddity", "oddities:judgement", below.pk) == [False, True]
    judge_anomaly(anomaly=below, says=Says.OPEN, by=actor(town.district_officer))
    judge_anomaly(anomaly=below, says=Says.ALL_RIGHT, words="属实", by=actor(town.street_officer))


def test_an_office_neither_assigns_nor_reports_in_the_name_of_one_below(town):
    district = actor(town.district_officer)
    with refused("assignments.not-own"):
        assignments.assignment(town.street, town.first, by=district)
    with refused("reports.not-own"):
        draft_report(kind="monthly-report", office=town.street, period=Period.parse("2018-M04"), by=district)
