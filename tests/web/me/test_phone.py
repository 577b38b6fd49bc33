"""Members correct their own number at once, and it leaves a trace."""

from taizhang.core.models import AuditEntry
from taizhang.domain.orgs.models import Person
from taizhang.domain.orgs.secrets import reveal

ADDRESS = "/me/data/phone/"


def test_the_new_number_applies_at_once_and_stands_in_the_history(signed_in, cast):
    client = signed_in("member")
    person_id = cast.member.person_id
    page = client.post(ADDRESS, {"phone": "+86 １３９ 1234-5678"}, follow=True).content.decode()
    assert "您的电话已改为 139****5678" in page
    assert reveal(Person.objects.get(pk=person_id).phone) == "13912345678"
    assert "本人修改" in client.get(ADDRESS).content.decode()
    secretary = signed_in("secretary")
    assert "本人修改" in secretary.get(f"/people/{person_id}/history/").content.decode()
    assert f"/people/{person_id}/" in secretary.post("/search/", {"q": "13912345678"}).content.decode()
    assert "5678" not in str(AuditEntry.objects.get(verb="people.amend").details)


def test_a_wrong_number_changes_nothing(signed_in, cast):
    for typed, answer in [("", "请填写这一项"), ("1391234567", "该号码不是有效的中国大陆电话号码")]:
        response = signed_in("member").post(ADDRESS, {"phone": typed})
        assert (response.status_code, answer in response.content.decode()) == (422, True), typed
        assert Person.objects.get(pk=cast.member.person_id).phone == cast.member.person.phone, typed


def test_periods_of_keeping_are_years_and_viewers_are_one_tap_away(signed_in):
    assert 'href="/me/data/?open=viewers#seers"' in signed_in("member").get("/me/").content.decode()
    page = signed_in("member").get("/me/data/?open=viewers").content.decode()
    assert '<div id="seers"><details class="tz-card tz-more" open>' in page
    assert ">3年<" in page
    assert "1098" not in page.partition('id="clocks"')[2].partition("</details>")[0]
