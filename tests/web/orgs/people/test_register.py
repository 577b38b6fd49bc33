"""The register: everyone sees those within their reach, numbers masked, and the workbook is exactly the list."""

from datetime import date
from io import BytesIO

import openpyxl
import pytest

from taizhang.core.models import AuditEntry
from taizhang.domain.orgs.actions.memberships import end_membership, exempt_person
from taizhang.domain.orgs.models import Membership, Person
from taizhang.domain.orgs.models.person import Ground
from tests.support.factories.orgs import FOUNDED, SEED, exemption, id_number

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
LIST = "/people/"
NUMBERS = "/people/disclosure/"


def rows(response) -> list[tuple]:
    """The rows of a workbook below its heading."""
    body = response.content if not response.streaming else b"".join(response.streaming_content)
    return list(openpyxl.load_workbook(BytesIO(body)).active.iter_rows(min_row=2))


def names(client, query: str = "?") -> set[str]:
    return {row[0].value for row in rows(client.get(f"{LIST}{query}&format=xlsx"))}


def test_a_filter_finds_by_pinyin_post_organisation_sex_and_age(signed_in):
    cases = [
        ("?q=zjh", {"周建华"}),
        ("?q=zhoujian", {"周建华"}),
        ("?post=secretary", {"周建华", "陈玉梅", "DXL党员1"}),
        ("?organization=HJ2&post=secretary", {"陈玉梅"}),
        ("?organization=410103010005&q=chen", {"陈玉梅"}),
        ("?floating=1", set()),
        ("?lost=1", set()),
        ("?standing=probationary", set()),
        ("?q=周建华&sex=2&age=46-60", {"周建华"}),
        ("?q=周建华&age=61", set()),
    ]
    client = signed_in("district_officer")
    for query, found in cases:
        assert names(client, query) == found, query


def test_the_exempt_are_found_by_their_ground_and_marked(signed_in, cast):
    person = Membership.objects.filter(organization=cast.first).first().person
    exemption(person)
    abroad = Membership.objects.filter(organization=cast.first).exclude(person=person).first().person
    exempt_person(person=abroad, ground=Ground.ABROAD, starts_on=FOUNDED, ends_on=None, by=SEED)
    client = signed_in("secretary")
    assert names(client, "?exempt=article_23") == {person.name}
    assert "可不参加" in client.get(LIST).content.decode()


def test_everyone_sees_the_people_within_reach_with_their_numbers_masked(signed_in):
    Person.objects.filter(name="王师傅").update(name="=1+1")
    secretary = signed_in("secretary")
    table = rows(secretary.get(f"{LIST}?format=xlsx"))
    values = {cell.value for row in table for cell in row}
    assert len(table) == 9 and {"周建华", "=1+1"} <= values and "陈玉梅" not in values
    assert id_number(0) not in values and Person.objects.get(name="周建华").id_masked in values
    assert all(cell.data_type != "f" for row in table for cell in row)

    assert len(names(signed_in("street_officer"))) == 16
    assert secretary.get(f"{LIST}?organization=HJ2").status_code == 404
    assert {signed_in(part).get(LIST).status_code for part in ("member", "system_admin")} == {403}


def test_a_list_with_numbers_needs_a_reason_and_keeps_one_look_for_each_person(signed_in, cast):
    client = signed_in("secretary")
    assert client.post(f"{NUMBERS}?q=zjh", {"because": " "}).status_code == 422
    assert not AuditEntry.objects.filter(verb="people.reveal").exists()
    [row] = rows(client.post(f"{NUMBERS}?q=zjh", {"because": "换届选举审核"}))
    person = Person.objects.get(name="周建华")
    assert id_number(0) in {cell.value for cell in row}
    assert all(cell.data_type != "n" for cell in row if cell.value == id_number(0))
    [look] = AuditEntry.objects.filter(verb="people.reveal")
    assert (look.subject_id, look.details["because"]) == (person.pk, "换届选举审核")


def test_numbers_are_counted_and_opened_of_those_who_belong_there_today(signed_in, cast):

    end_membership(person=Person.objects.get(name="HJ1党员3"), on=date(2018, 5, 10), because="转往外地", by=SEED)
    client = signed_in("secretary")
    assert len(rows(client.post(f"{NUMBERS}?on=2018-05-01", {"because": "换届选举审核"}))) == 8
    assert "名单共8人" in client.get(f"{NUMBERS}?on=2018-05-01").content.decode()


def test_who_may_not_open_numbers_gets_no_list_with_them(signed_in):
    assert signed_in("leader").post(NUMBERS, {"because": "看看"}).status_code == 403
    assert "含身份证号" not in signed_in("leader").get(LIST).content.decode()


def test_members_are_filtered_by_the_conditions_that_count_them(signed_in, cast):
    details = {"education": "在职研究生", "ethnicity": "03", "job": "务农"}
    Person.objects.filter(name="周建华").update(**details, born_on=date(1920, 1, 1), joined_on=date(1945, 1, 1))
    client = signed_in("secretary")
    for query in (
        "schooling=bachelor|graduate",
        "ethnicity=minority",
        "occupation=job_farmer",
        "youngest=98&oldest=9999",
        "joined_until=1945-01-01",
    ):
        assert [row[0].value for row in rows(client.get(f"{LIST}?format=xlsx&{query}"))] == ["周建华"], query
    for query in ("schooling=nothing", "youngest=99&oldest=98", "oldest=-1"):
        assert not rows(client.get(f"{LIST}?format=xlsx&{query}")), query


def test_sorted_by_age_the_youngest_stand_first_and_the_oldest_when_turned(signed_in, cast):
    found = [row.person for row in Membership.objects.filter(organization=cast.first).select_related("person")]
    Person.objects.filter(pk=found[0].pk).update(born_on=date(1999, 1, 1))
    Person.objects.filter(pk=found[1].pk).update(born_on=date(1920, 1, 1))
    up, down = (rows(signed_in("secretary").get(f"{LIST}?sort={way}&format=xlsx")) for way in ("age", "-age"))
    assert (up[0][0].value, down[0][0].value) == (found[0].name, found[1].name)
