"""Self check-in: not there while the switch is off; voluntary, without place or hour, and gone once handed in."""

import re
from datetime import date

import pytest

from taizhang.core.models import AuditEntry
from taizhang.domain.orgs.actions.memberships import exempt_person
from taizhang.domain.orgs.models.person import Ground
from taizhang.domain.records.actions.drafts import find_checked_in
from taizhang.domain.records.models import Activity, Attendance, CheckIn, Draft
from taizhang.domain.switches.definitions import Switch
from taizhang.kernel.ids import uuid7
from taizhang.web.records.views.drafts import SIGNER
from tests.support.factories import policies
from tests.support.scenarios.district import MOMENT, actor
from tests.web.records.helpers import TYPED, begun

pytestmark = pytest.mark.slow
NEW = "/records/new/?organization=HJ1"


@pytest.fixture
def switched_on(cast):
    return policies.legal_basis(Switch.CHECK_IN, actor(cast.district_officer))


def token(client, address: str) -> str:
    page = client.get(address).content.decode()
    assert "<svg" in page
    return SIGNER.sign(re.search(r"drafts/([0-9a-f-]{36})/", address)[1])


def test_while_it_is_off_there_is_no_button_no_code_and_no_page(signed_in, cast):
    client = signed_in("secretary")
    key = uuid7()
    client.post(f"/records/drafts/{key}/", TYPED)
    assert "出示报到二维码" not in client.get(f"{NEW}&draft={key}").content.decode()
    for method in (client.get, client.post):
        answer = method(f"/records/drafts/{key}/check-in/", {"organization": "HJ1"})
        assert answer.status_code == 404
        assert "扫码自助报到未开启" in answer.content.decode()
    assert signed_in("member").get(f"/check-in/{SIGNER.sign(str(key))}/").status_code == 404
    assert not CheckIn.objects.exists()


def test_a_member_says_so_himself_and_the_recorder_sees_it(signed_in, cast, switched_on):
    client = signed_in("secretary")
    address = begun(client)
    assert re.search(r'formaction="[^"]*/check-in/"', client.get(NEW, follow=True).text)
    here = f"/check-in/{token(client, address)}/"
    member = signed_in("member")
    assert "确认报到" in member.get(here).content.decode()
    before = AuditEntry.objects.count()
    for _again in range(2):
        assert member.post(here).status_code == 303
    assert CheckIn.objects.get().person_id == cast.member.person_id
    assert AuditEntry.objects.count() == before
    key = Draft.objects.get().pk
    page = client.get(f"{NEW}&draft={key}").content.decode()
    assert page.count("本人已报到") == 1

    # Taking it back leaves what another member has said.
    signed_in("recorder").post(here)
    member.post(here, {"back": "1"})
    assert CheckIn.objects.get().person_id == cast.recorder.person_id


def test_who_need_not_come_but_says_that_he_is_here_is_ticked_until_the_recorder_unticks(signed_in, cast, switched_on):
    by = actor(cast.district_officer)
    exempt_person(person=cast.member.person, ground=Ground.ARTICLE_23, starts_on=date(2018, 5, 1), ends_on=None, by=by)
    client = signed_in("secretary")
    address = begun(client)
    signed_in("member").post(f"/check-in/{token(client, address)}/")
    key = Draft.objects.get().pk
    came = f'value="{cast.member.person_id}" id="came-{cast.member.person_id}"'
    page = client.get(f"{NEW}&draft={key}").content.decode()
    assert re.search(re.escape(came) + r"[^>]* checked", page)
    client.post(f"/records/drafts/{key}/", TYPED | {"id": str(key), "seen": str(cast.member.person_id)})
    page = client.get(f"{NEW}&draft={key}").content.decode()
    assert not re.search(re.escape(came) + r"[^>]* checked", page)


def test_whoever_says_nothing_is_present_by_the_recorders_word_and_nothing_is_left_once_handed_in(
    signed_in, cast, switched_on
):
    client = signed_in("secretary")
    key = uuid7()
    address = begun(client, key)
    signed_in("member").post(f"/check-in/{token(client, address)}/")
    assert client.post(NEW, TYPED | {"id": str(key)}).status_code == 303
    assert Activity.objects.get().present == 9
    assert not CheckIn.objects.exists()
    names = {field.name for field in (*CheckIn._meta.get_fields(), *Attendance._meta.get_fields())}
    assert not {name for name in names if "place" in name or "hour" in name or name.endswith("_at")}
    assert CheckIn._meta.pk.default().version == 4  # an identifier that tells no time


def test_a_code_that_is_old_or_forged_is_answered_in_a_sentence(signed_in, cast, switched_on):
    client = signed_in("secretary")
    good = token(client, begun(client))
    member = signed_in("member")
    for wrong in ("x", good[:-3] + "abc", SIGNER.sign(str(uuid7()))):
        answer = member.get(f"/check-in/{wrong}/")
        assert (answer.status_code, "二维码已失效" in answer.text) == (404, True), wrong


def test_a_stranger_is_no_guest_by_himself_and_nobody_shows_the_code_of_another(signed_in, cast, switched_on):
    client = signed_in("secretary")
    address = begun(client)
    signed_in("other_secretary").post(f"/check-in/{token(client, address)}/")
    assert not CheckIn.objects.exists()
    assert signed_in("recorder").get(address).status_code == 404
    assert signed_in("member").get(address).status_code == 403


def test_a_check_in_belongs_to_one_person_and_one_gathering(signed_in, cast, switched_on):
    member = cast.member.person
    morning, evening = (
        cast.first.drafts.create(person=cast.secretary.person, updated_at=MOMENT) for _draft in range(2)
    )
    morning.check_ins.create(person=member)
    evening.check_ins.create(person=cast.recorder.person)
    client = signed_in("member")
    here = f"/check-in/{SIGNER.sign(str(evening.pk))}/"
    assert 'name="back"' not in client.get(here).text
    client.post(here)
    assert 'name="back"' in client.get(here).text
    client.post(here, {"back": "1"})
    assert (find_checked_in(morning.pk), find_checked_in(evening.pk)) == ({member.pk}, {cast.recorder.person_id})
