"""Waivers that await the district, and shares of exempt members that await the office above."""

from datetime import date, timedelta

import pytest

from taizhang.core.days import cut_off_after
from taizhang.domain.duties.actions.issue import issue_duties
from taizhang.domain.duties.actions.judgements import judge_duties
from taizhang.domain.duties.actions.waiver_requests import confirm_waivers
from taizhang.domain.duties.actions.waivers import waive_duty, withdraw_waivers
from taizhang.domain.duties.models import Duty, Waiver
from taizhang.domain.duties.models.judgement import JudgementKind
from taizhang.domain.duties.packfile.pack import build_pack
from taizhang.domain.duties.waivers.requests import find_open_requests
from taizhang.domain.notices.models import Notice
from taizhang.domain.orgs.actions.memberships import exempt_people
from taizhang.domain.orgs.models import Exemption, Person
from taizhang.domain.orgs.models.person import Ground
from taizhang.domain.records.actions.exemptions import decide_exemptions
from taizhang.domain.records.entries.entry import Absence
from taizhang.domain.records.models import Activity
from taizhang.domain.records.rolls.exemptions import (
    find_latest_places,
    find_waiting_shares,
    select_expected,
    select_present,
)
from taizhang.kernel.periods import Period
from tests.domain.refusals import refused
from tests.support.factories import duties, records
from tests.support.scenarios.district import actor, gathering

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
TODAY = date(2018, 5, 31)
MAY_DAY = date(2018, 5, 1)
DECISION = "/reviews/waivers/decision/"


def find_duty(organization, code: str) -> Duty:
    return Duty.objects.filter(organization=organization, institution=code).latest("due_on")


def list_pending() -> set[Duty]:
    return {request.duty for request in find_open_requests(TODAY)}


def list_shares() -> list[tuple[int, int]]:
    return list(find_waiting_shares(find_latest_places(TODAY), TODAY).values_list("exempt", "members"))


def count_attendance(activity: Activity, on: date = TODAY) -> tuple[int, int]:
    return Activity.objects.values_list(select_present(on), select_expected(on)).get(pk=activity.pk)


def exempt(people) -> None:
    exempt_people(people=list(people), ground=Ground.ARTICLE_23, starts_on=MAY_DAY, by=duties.actor())


def test_a_stored_pack_without_marks_is_the_supplied_one():
    supplied = duties.pack_file()
    stored = build_pack({key: value for key, value in supplied.content.items() if key != "essential"})
    assert (stored.essential, stored.sha256) == (("L01", "L04", "L06", "L07"), supplied.sha256)
    changed = duties.pack_file(essential=[])
    assert changed.essential == ()
    assert changed.sha256 != supplied.sha256


def test_the_district_decides_one_request_for_several_branches_in_parts(cast, signed_in):
    street = signed_in("street_officer")
    district = signed_in("district_officer")
    owed = [find_duty(branch, code) for code in ("L01", "L04") for branch in (cast.first, cast.second)]

    assert "其中4项须经审核" in street.get("/duties/waivers/", {"id": [duty.pk for duty in owed]}).text
    for duty in (*owed, owed[0]):
        assert street.post(f"/duties/{duty.pk}/waiver/", {"because": "洪灾"}).status_code == 303
    street.post(DECISION, {"id": owed[0].pk, "verdict": "confirm"})
    assert not Waiver.objects.exists()
    duties.fulfilment(owed[3], held_on=MAY_DAY)
    assert "报请免办3项" in district.get("/inbox/?kind=waivers").text

    district.post(DECISION, {"id": [owed[0].pk, owed[3].pk], "verdict": "confirm"})
    district.post(DECISION, {"id": owed[1].pk, "verdict": "refuse", "because": "未受灾"})
    waiver = Waiver.objects.get(confirmed_at__isnull=False, requested_at__isnull=False)
    assert (waiver.duty, waiver.because, list_pending()) == (owed[0], "洪灾", {owed[2]})

    assert "不同意免办。未受灾" in signed_in("other_secretary").get(f"/duties/{owed[1].pk}/").text
    told = Notice.objects.filter(person=cast.street_officer.person_id, kind__startswith="waivers")
    assert {notice.kind for notice in told} == {"waivers-confirmed", "waivers-refused"}
    assert all("支部 " in notice.about_label and "党员大会" in notice.about_label for notice in told)

    street.post(f"/duties/{owed[1].pk}/waiver/", {"because": "洪灾"})
    assert "此前未获同意：未受灾" in district.get("/inbox/?kind=waivers").text
    street.post(f"/duties/{owed[1].pk}/waiver/withdrawal/", {"because": "有误", "whole": "1"})
    assert not list_pending()

    district.post(f"/duties/{owed[0].pk}/waiver/withdrawal/", {"because": "点错了"})
    assert list_pending() == {owed[0]}
    assert not told.filter(kind="waivers-confirmed").exists()


def test_waiving_one_at_a_time_stops_at_half_of_a_quarter(cast):
    street = actor(cast.street_officer)
    quarter = Period.parse("2018-Q2")
    issue_duties(period=quarter, on=TODAY, by=street, organizations=[cast.first.pk])
    owed = Duty.objects.filter(organization=cast.first).in_period(quarter)
    for duty in owed.exclude(institution__in=duties.pack_file().essential):
        waive_duty(duty=duty, because="洪灾", by=street)
    assert Waiver.objects.filter(confirmed_at=None).count() == owed.count() // 2
    confirm_waivers(duty_ids=[duty.pk for duty in list_pending()], by=actor(cast.district_officer))
    assert not Waiver.objects.filter(confirmed_at=None).exists()

    confirmed = Waiver.objects.exclude(requested_at=None)
    keys = set(confirmed.values_list("duty", flat=True))
    Waiver.objects.filter(requested_at=None).update(at=street.at - timedelta(days=1))
    withdraw_waivers(at=street.at, duty_ids=keys, because="点错了", by=actor(cast.district_officer))
    assert {duty.pk for duty in list_pending()} == keys
    assert Waiver.objects.active().filter(confirmed_at=None).count() == owed.count() // 2


def test_a_doubted_duty_awaits_the_district_and_a_false_one_is_never_waived(cast):
    duty = find_duty(cast.first, "L05")
    district = actor(cast.district_officer)
    judgement = {"duty_ids": [duty.pk], "source_id": duty.pk, "because": "", "by": district}
    judge_duties(kind=JudgementKind.DOUBTED, **judgement)
    waive_duty(duty=duty, because="洪灾", by=actor(cast.street_officer))
    assert list_pending() == {duty}
    judge_duties(kind=JudgementKind.FALSE, **judgement)
    assert not list_pending()
    with refused("duties.false-record"):
        waive_duty(duty=duty, because="洪灾", by=district)
    assert waive_duty(duty=find_duty(cast.first, "L01"), because="洪灾", by=district).confirmed_at


def test_a_share_is_confirmed_once_and_again_when_it_has_grown_markedly():
    branch = records.branch(20)
    exempt(branch.members[14:])
    assert (list_shares(), count_attendance(branch.submit())) == ([], (14, 14))
    Person.objects.filter(pk__in=[person.pk for person in branch.members[12:14]]).update(floating_since=MAY_DAY)
    assert list_shares() == [(8, 20)]
    record = branch.submit(came=frozenset({branch.members[19].pk}))
    assert (record.expected, count_attendance(record)) == (12, (13, 20))
    with refused("orgs.exemptions-decided"):
        decide_exemptions(organization_id=branch.id, confirmed=True, seen=7, by=branch.reviewer)
    decide_exemptions(organization_id=branch.id, confirmed=True, by=branch.reviewer)
    assert count_attendance(record) == (12, 12)
    assert count_attendance(record, cut_off_after(branch.recorder.at)) == (13, 20)
    exempt(branch.members[10:12])
    assert list_shares() == []
    exempt(branch.members[9:10])
    assert (list_shares(), count_attendance(branch.submit())) == ([(11, 20)], (9, 12))


def test_lifting_exemptions_hides_nothing_and_a_refusal_counts_the_members_as_expected():
    branch = records.branch(10)
    exempt(branch.members[4:])
    record = branch.submit()
    Exemption.objects.all().delete()
    assert list_shares() == [(6, 10)]
    decide_exemptions(organization_id=branch.id, confirmed=False, because="均在岗", by=branch.reviewer)
    assert (list_shares(), count_attendance(record)) == ([], (4, 10))


def test_the_office_above_decides_among_its_reviews_and_can_withdraw(cast, signed_in):
    *others, last = Person.objects.filter(memberships__organization=cast.first, posts=None)[:4]
    exempt(others)
    secretary = signed_in("secretary")
    saved = secretary.post(f"/people/{last.pk}/exemptions/", {"ground": Ground.ARTICLE_23, "on": MAY_DAY}, follow=True)
    assert "已保存。本支部可不参加的党员已有4名，须经上级审核" in saved.text
    street = signed_in("street_officer")

    assert "名党员中4人不计入应到" in street.get("/inbox/?kind=exemptions").text
    [share] = street.get("/api/v1/exempt-shares").json()["items"]
    assert (share["organization"], share["exempt"]) == ("HJ1", 4)
    street.post("/reviews/exemptions/HJ1/decision/", {"verdict": "refuse", "because": "均在岗", "exempt": "4"})
    assert Notice.objects.filter(person=cast.secretary.person_id, kind="exemptions-refused").exists()
    assert "上级已退回（均在岗）" in secretary.get(f"/people/{last.pk}/").text

    assert not list_shares()
    street.post("/reviews/exemptions/HJ1/withdrawal/")
    district = signed_in("district_officer")
    district.post("/reviews/exemptions/HJ1/decision/", {"verdict": "refuse", "because": "均在岗"})
    Exemption.objects.first().delete()
    assert ["名党员中3人" in user.get("/inbox/?kind=exemptions").text for user in (street, district)] == [False, True]


def test_repeated_sick_leave_suggests_an_exemption_to_the_secretary(cast, signed_in):
    secretary = signed_in("secretary")
    absences = {cast.member.person_id: Absence("leave", "病假")}
    suggested = []
    for day in (2, 9):
        record = gathering(cast, "L05", held_on=MAY_DAY.replace(day=day), absences=absences)
        suggested.append("近期多次请病假" in secretary.get(f"/records/{record.pk}/").text)
    assert suggested == [False, True]
    assert "多次病假" in secretary.get("/people/?view=branch").text
    assert "近期多次请病假" not in signed_in("street_officer").get(f"/records/{record.pk}/").text
