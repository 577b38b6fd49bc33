"""The tab of messages: one's own lines and nobody else's, in one's own language, marked and taken back."""

from datetime import timedelta

import pytest
from django.urls import reverse

from taizhang.domain.access.models import Account
from taizhang.domain.access.roles import Role
from taizhang.domain.notices.kinds import About, Kind
from taizhang.domain.notices.models import Notice
from taizhang.kernel.ids import uuid7
from tests.support.factories import notices, orgs

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
LIST = "/inbox/?view=messages"


@pytest.fixture
def secretary(sign_in, tree):
    return sign_in(Role.SECRETARY, over=tree.east_first, name="zhou")


def told(browser, **more) -> Notice:
    return notices.notice(browser.account.person, **more)


def text_of(response) -> str:
    return response.content.decode()


def test_an_empty_inbox_says_so(secretary):
    assert "暂无消息" in text_of(secretary.get(LIST))


def test_the_filter_offers_only_the_kinds_that_one_has_received_or_chosen(secretary):
    told(secretary)
    page = text_of(secretary.get(LIST))
    assert '<option value="waived"' in page
    assert '<option value="returned"' not in page
    assert '<option value="returned" selected' in text_of(secretary.get(f"{LIST}&kind=returned"))


def test_each_reads_it_in_his_own_language(secretary):
    told(secretary)
    assert "任务“5月主题党日”已免办：场地维修" in text_of(secretary.get(LIST))
    secretary.cookies["django_language"] = "en"
    assert "The duty “5月主题党日” has been waived. You do not need to do it: 场地维修" in text_of(secretary.get(LIST))


def test_opening_reads_and_leads_to_the_noun(secretary, sign_in):
    notice = told(secretary, link="/ledger/?institution=L05")
    other = sign_in(Role.LEADER, name="shan")
    assert str(notice.pk) not in text_of(other.get(LIST))
    assert other.get(reverse("notices:notice", args=[notice.pk])).status_code == 404
    answer = secretary.get(reverse("notices:notice", args=[notice.pk]))
    assert (answer.status_code, answer["Location"]) == (302, "/ledger/?institution=L05")
    assert Notice.objects.get().read_at is not None
    assert "/notices/reading/" not in text_of(secretary.get(LIST))


def test_all_are_marked_and_taken_back(secretary):
    told(secretary), told(secretary)
    page = text_of(secretary.post("/notices/reading/", follow=True))
    assert "已将2条消息标为已读" in page
    undo = page.split('action="/notices/reading/reversal/')[1].split('"')[0].replace("&amp;", "&")
    secretary.post("/notices/reading/reversal/" + undo)
    assert Notice.objects.unread().count() == 2


def test_a_forged_moment_takes_nothing_back(secretary):
    notice = told(secretary)
    Notice.objects.update(read_at=notice.at)
    for at in ("", "yesterday", "2018-13-45T00:00:00", "2018-05-31T10:00:00"):
        assert secretary.post("/notices/reading/reversal/?at=" + at).status_code == 302
        assert Notice.objects.unread().count() == 0


def test_lines_are_found_by_kind_month_and_whether_they_wait(secretary):
    told(secretary)
    told(secretary, kind=Kind.RETURNED, about=About("activity", uuid7(), "四月例会"))
    Notice.objects.filter(kind=Kind.RETURNED).update(at=orgs.NOW - timedelta(days=40), read_at=orgs.NOW)
    for query, shown, hidden in (
        ("&kind=returned", "四月例会", "5月主题党日"),
        ("&month=2018-M04", "四月例会", "5月主题党日"),
        ("&unread=on", "5月主题党日", "四月例会"),
    ):
        page = text_of(secretary.get(LIST + query))
        assert shown in page
        assert hidden not in page


def test_a_message_is_in_one_tab_and_marking_the_news_leaves_the_work_alone(secretary):
    notices_by_kind = (
        told(secretary),
        told(secretary, kind=Kind.CIRCULAR, values={"issuer": "区委"}),
        told(secretary, kind=Kind.SIGN_IN_CHANGED, values={"name": "赵敏"}),
        told(secretary, kind=Kind.FINDING_RAISED, values={"due_on": "2018-06-30"}),  # The finding has its own line.
    )

    def count_in(address: str) -> list[int]:
        page = text_of(secretary.get(address))
        return [page.count(f"/notices/{notice.pk}/") for notice in notices_by_kind]

    assert count_in(LIST) == [1, 1, 0, 0]
    assert [bool(count) for count in count_in("/inbox/")] == [False, False, True, False]
    assert count_in(LIST + "&kind=finding-raised") == [0, 0, 0, 1]
    secretary.post("/notices/reading/", {"only": "news"})
    assert count_in(LIST) == [1, 1, 0, 0]
    secretary.get(reverse("notices:notice", args=[notices_by_kind[2].pk]))
    assert count_in(LIST) == [1, 1, 1, 0]
    assert [notice.kind for notice in Notice.objects.unread()] == [Kind.FINDING_RAISED]


def test_hostile_text_is_only_text(secretary):
    told(secretary, values={"because": "<script>alert(1)</script>{about.id}"})
    page = text_of(secretary.get(LIST))
    assert "<script>alert(1)" not in page
    assert "&lt;script&gt;alert(1)" in page


def test_the_table_of_kinds_says_what_is_urgent_and_why(secretary):
    page = text_of(secretary.get("/notices/kinds/"))
    assert "可能有人冒用您的账号" in page
    assert page.count("随时") == 3  # a password set, a second factor removed, another service linked


def test_the_list_asks_as_often_for_many_as_for_one(secretary, django_assert_num_queries):
    told(secretary)
    secretary.get(LIST)
    asked = count_of(secretary)
    for _number in range(5):
        told(secretary)
    with django_assert_num_queries(asked):
        secretary.get(LIST)
    assert asked <= 10


def count_of(browser) -> int:
    from django.db import connection
    from django.test.utils import CaptureQueriesContext

    assert Account.objects.filter(pk=browser.account.pk).exists()
    with CaptureQueriesContext(connection) as queries:
        browser.get(LIST)
    return len(queries)
