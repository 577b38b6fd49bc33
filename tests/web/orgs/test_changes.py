"""Changes of an organisation: foretold, carried out by those who may, refused in a sentence; what was typed stays."""

from datetime import date

import pytest

from taizhang.core.models import AuditEntry
from taizhang.domain.orgs.models import Membership, Placement
from taizhang.kernel.ids import uuid7

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
DAY = date(2018, 5, 31)
DATED = {"on": "2018-05-31", "because": "区划调整"}


def place(code: str, on: date = DAY) -> Placement | None:
    return Placement.objects.on(on).filter(organization__code=code).first()


def test_a_move_is_foretold_and_then_carried_out(signed_in):
    client = signed_in("district_officer")
    address = "/organizations/HJ1/move/"
    said = {"under": "JYJ", **DATED}
    before = place("HJ1").path
    assert client.post(address, {**said, "preview": "1"}).status_code == 200
    assert place("HJ1").path == before
    assert client.post(address, said).status_code == 303
    assert place("HJ1").path.startswith(place("JYJ").path)
    assert place("HJ1", date(2018, 5, 30)).path == before


def test_a_cycle_is_refused_beside_the_field_and_what_was_typed_stays(signed_in):
    said = {"under": "HJ1", **DATED}
    response = signed_in("district_officer").post("/organizations/410103010005/move/", said)
    page = response.content.decode()
    assert response.status_code == 422
    assert 'id="id_under-wrong"' in page
    assert 'value="HJ1"' in page
    assert 'value="区划调整"' in page


def test_a_preview_refuses_what_the_act_would_refuse(signed_in):
    said = {"on": "2018-05-31", "because": "撤销", "preview": "1"}
    response = signed_in("district_officer").post("/organizations/HJ1/closure/", said)
    assert response.status_code == 422
    assert "9" in response.content.decode()
    assert place("HJ1") is not None
    assert not AuditEntry.objects.filter(verb="orgs.close").exists()


def test_a_secretary_changes_nothing_of_the_tree_and_an_office_nothing_outside_its_reach(signed_in):
    secretary = signed_in("secretary")
    office = signed_in("street_officer")
    for noun in ("renaming", "kind", "move", "merger", "closure", "split", "description", "posts"):
        assert secretary.post(f"/organizations/HJ1/{noun}/", DATED).status_code == 403, noun
        assert office.post(f"/organizations/JYJ1/{noun}/", DATED).status_code == 404, noun
    response = office.post("/organizations/HJ1/move/", {"under": "JYJ", **DATED})
    assert (response.status_code, 'id="id_under-wrong"' in response.text) == (422, True)


def test_a_rename_holds_from_its_day(signed_in):
    client = signed_in("street_officer")
    said = {"name": "汇金先锋支部", "short_name": "先锋", **DATED}
    assert client.post("/organizations/HJ1/renaming/", {**said, "because": " "}).status_code == 422
    assert client.post("/organizations/HJ1/renaming/", said).status_code == 303
    assert place("HJ1").name == "汇金先锋支部"
    assert "<h1>汇金社区第一支部</h1>" in client.get("/organizations/HJ1/?on=2018-05-30").text
    places = client.get("/organizations/HJ1/placements/").text
    assert [words for words in ("汇金社区第一支部", "汇金先锋支部", "区划调整") if words not in places] == []


def test_a_merger_says_who_goes_and_moves_the_members(signed_in, cast):
    client = signed_in("street_officer")
    said = {"into": "HJ2", **DATED}
    assert "9名党员" in client.post("/organizations/HJ1/merger/", {**said, "preview": "1"}).content.decode()
    assert client.post("/organizations/HJ1/merger/", said).status_code == 303
    assert place("HJ1") is None
    assert Membership.objects.on(DAY).filter(organization=cast.second).count() == 13


def test_a_branch_is_founded_where_its_kind_may_stand_and_only_once(signed_in):
    client = signed_in("street_officer")
    address = "/organizations/new/?under=410103010005"
    page = client.get(address).content.decode()
    assert 'value="branch"' in page
    assert 'value="street"' not in page
    said = {"id": str(uuid7()), "code": "HJ3", "name": "汇金社区第三支部", "kind": "branch", "category": "A",
            "founded_on": "2018-05-31"}  # fmt: skip
    assert client.post(address, said).status_code == 303
    assert client.post(address, said).status_code == 303
    assert Placement.objects.filter(organization__code="HJ3").count() == 1
    assert client.post(address, {**said, "id": str(uuid7())}).status_code == 422


def test_a_new_branch_splits_off_with_its_members(signed_in, cast):
    members = Membership.objects.filter(organization=cast.first).order_by("person__sort_key")[:2]
    keys = [str(row.person_id) for row in members]
    said = {"id": str(uuid7()), "code": "HJ9", "name": "汇金社区第九支部", "people": keys, **DATED}
    assert signed_in("street_officer").post("/organizations/HJ1/split/", said).status_code == 303
    there = Membership.objects.on(DAY).filter(organization__code="HJ9").values_list("person_id", flat=True)
    assert {str(key) for key in there} == set(keys)


def test_a_credit_code_whose_check_character_does_not_fit_is_kept_with_a_warning(signed_in, cast):
    client = signed_in("street_officer")
    done = client.post("/organizations/HJ1/description/", {"credit_code": "91410103MA00000001"}, follow=True)
    cast.first.refresh_from_db()
    assert cast.first.credit_code == "91410103MA00000001"
    assert "校验" in done.content.decode()


def test_a_street_does_not_rename_move_or_close_itself(signed_in, cast):
    office = signed_in("street_officer")
    district = signed_in("district_officer")
    listed = office.get(f"/organizations/{cast.street.code}/changes/").content.decode()
    for noun in ["renaming", "kind", "move", "merger", "closure"]:
        address = f"/organizations/{cast.street.code}/{noun}/"
        refused = office.get(address)
        assert refused.status_code == 422 and "上级" in refused.content.decode(), noun
        assert office.post(address, DATED).status_code == 303  # back to where it came from, with the sentence
        assert district.get(address).status_code == 200, noun
        assert f'href="{address}"' not in listed and "description/" in listed, noun


def test_the_top_of_the_tree_is_kept_by_its_own_office(signed_in, cast):
    assert signed_in("district_officer").get(f"/organizations/{cast.district.code}/renaming/").status_code == 200


def test_a_founding_and_a_joining_that_were_entered_wrongly_are_corrected(cast, signed_in):
    said = {"on": "1998-07-01", "because": "录入有误"}
    assert signed_in("street_officer").post("/organizations/HJ1/founding-day/", said).status_code == 303
    cast.first.refresh_from_db()
    assert cast.first.founded_on == date(1998, 7, 1)
    person = cast.member.person_id
    page = signed_in("secretary").post(f"/people/{person}/joining-day/", {**said, "on": "2003-05-04"})
    assert page.status_code == 303
    assert Membership.objects.get(person=person).starts_on == date(2003, 5, 4)
