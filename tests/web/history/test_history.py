"""Histories: who changed what, when and why, told to whoever may see the noun."""

from datetime import date, datetime
from zoneinfo import ZoneInfo

import pytest
from django.utils.translation import gettext

from taizhang.core.models import AuditEntry
from taizhang.domain.orgs.actions.groups import create_group
from taizhang.domain.orgs.actions.organizations import update_description
from taizhang.domain.orgs.actions.people import reveal_protected_field, update_person
from taizhang.domain.orgs.actions.placements import move_organization, rename_organization
from taizhang.domain.orgs.models import Person
from taizhang.kernel.errors import Refused
from taizhang.kernel.ids import uuid7
from taizhang.web.access.verbs import VERBS
from taizhang.web.history.entries import SENTENCES, describe_entry
from tests.support.factories.orgs import SEED
from tests.support.scenarios.district import actor, gathering

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
DAY = date(2018, 5, 20)
HJ1 = "/organizations/HJ1/history/"
NOON = datetime(2018, 5, 20, 12, tzinfo=ZoneInfo("Asia/Shanghai"))


@pytest.fixture
def eventful(cast):
    """A branch that was renamed, moved and described."""
    by = actor(cast.street_officer, NOON)
    rename_organization(
        organization=cast.first, name="汇金先锋支部", short_name="", on=DAY, because="换届后更名", by=by
    )
    move_organization(organization=cast.first, under=cast.street, on=DAY, because="区划调整", by=by)
    update_description(organization=cast.first, facts={"contact_name": "李敏"}, by=by)
    create_group(organization=cast.first, name="第一党小组", starts_on=DAY, by=by)
    return cast


def test_each_change_is_a_sentence_the_newest_first_and_an_earlier_day_knows_none_of_them(signed_in, eventful):
    client = signed_in("secretary")
    page = client.get(HJ1).content.decode()
    assert page.index("第一党小组") < page.index("更名为")
    then = client.get(f"{HJ1}?on=2018-05-19").content.decode()
    assert "更名为" not in then

    told = (
        "由“汇金社区第一支部”更名为“汇金先锋支部”",
        "赵敏",
        "2018年5月20日 12:00",
        "换届后更名",
        "划归中共二七区五里堡街道工作委员会，共划转1个组织",
        "修改：联系人 — → 李敏",
        "登记入册（同批共",
    )
    assert [words for words in told if words not in page] == []


def test_a_person_s_history_tells_a_corrected_name_and_who_looked_but_no_birthday(signed_in, cast):
    person = Person.objects.get(name="HJ1党员3")
    by = actor(cast.street_officer, NOON)
    update_person(person=person, changes={"name": "王小明"}, because="录入有误", by=by)
    update_person(person=person, changes={"born_on": date(1960, 1, 1)}, because="户籍更正", by=by, allow_fictional=True)
    reveal_protected_field(person=person, what="phone", because="通知开会", by=by)
    for query in ("", "?on=2018-05-21"):
        page = signed_in("secretary").get(f"/people/{person.pk}/history/{query}").text.partition("<main")[2]
        assert "修改王小明的姓名" in page and "名称" not in page
        assert "<del>HJ1党员3</del>" in page and "通知开会" in page and "1960" not in page
    assert "通知开会" not in signed_in("secretary").get(HJ1).text
    with pytest.raises(Refused) as refusal:
        update_person(person=person, changes={"name": "王" * 300}, because="录入有误", by=by)
    assert "姓名" in refusal.value.sentence(gettext)


def test_the_history_of_anything_is_judged_by_what_it_is(signed_in, cast):
    activity = gathering(cast)
    address = f"/history/?subject={activity.pk}"
    assert activity.title in signed_in("secretary").get(address).content.decode()
    assert f"/records/{activity.pk}/" in signed_in("street_officer").get(address).content.decode()
    assert {signed_in(part).get(address).status_code for part in ("other_secretary", "system_admin")} == {404}
    assert signed_in("secretary").get(f"/history/?subject={uuid7()}").status_code == 404
    assert signed_in("secretary").get("/history/?subject=1").status_code == 422


def test_every_wording_belongs_to_a_verb_of_the_trail():
    assert set(SENTENCES) <= set(VERBS)


@pytest.mark.parametrize(
    ("verb", "details", "said"),
    [
        ("posts.appoint", {"kind": "secretary"}, "任命甲为书记"),
        ("people.amend", {"changed": ["phone", "job"], "because": "x"}, "修改甲的电话、工作岗位"),
        ("people.exempt", {"ground": "abroad"}, "甲可不参加：出国（境）"),
        ("orgs.rename", {}, "更名"),
        ("records.approve", {}, "甲"),
        ("something.new", {}, "something.new：甲"),
    ],
)
def test_a_verb_without_its_details_or_without_words_still_says_something(verb, details, said):
    entry = AuditEntry(number=1, verb=verb, subject_label="甲", details=details, actor_name="乙", at=SEED.at)
    assert said in describe_entry(entry)
