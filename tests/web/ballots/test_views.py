"""A voter opens a ballot by a code and casts it; tellers type in a count."""

import lxml.html
import pytest
from django.test import Client

from taizhang.domain.ballots.actions.holding import issue_codes, open_ballot
from taizhang.domain.ballots.codes import hash_code
from taizhang.domain.ballots.models import Count
from taizhang.domain.ballots.queries import count_turnout
from taizhang.kernel.voting.ballots import Marks, PaperCount
from taizhang.web.ballots.forms import PaperCountForm
from tests.support.factories import ballots as make
from tests.support.factories.orgs import SEED
from tests.support.scenarios.district import browser_of, district

ITEMS = (make.GRADE, make.COMMITTEE)


@pytest.mark.django_db
def test_a_mistake_keeps_the_marks_and_the_code_until_the_ballot_is_cast():
    ballot = make.ballot()
    phone = Client()
    (code,) = issue_codes(ballot=ballot, places=1, by=SEED)
    open_ballot(ballot=ballot, by=SEED)
    assert "该投票码" in phone.post("/vote/", {"code": "K7QD"}).text
    shown = phone.post("/vote/", {"code": code})
    assert (shown["Cache-Control"], "最多选2人" in shown.text) == ("no-store", True)
    for sent, sentence in (
        ({}, "请回答此项"),
        ({"q2": ["a", "-"]}, "不能既作选择又弃权"),
        ({"q2": ["a"], "q2-names": "丁一，方圆"}, "最多只能选2项"),
        ({"q2-names": "丁一 方圆"}, "无法区分姓名"),
    ):
        refused = phone.post("/vote/ballot/", {"code": code, "q1": "good", **sent})
        assert (refused.status_code, sentence in refused.text) == (422, True)
        assert 'value="good" required checked' in refused.text
    assert "均不赞成" in shown.text
    assert "评议" not in shown.text + phone.get("/vote/thanks/").text
    sent = {"code": code, "q1": "-", "q2": ["a"], "q2-names": "丁一"}
    assert phone.post("/vote/ballot/", sent).url == "/vote/thanks/"
    assert phone.post("/vote/ballot/", sent).status_code == 422
    counts = Count.objects.order_by("question__position")
    assert [count.marks for count in counts] == [Marks(abstained=1), Marks({"a": 1}, {"丁一": 1})]


@pytest.mark.django_db
def test_a_voter_checks_and_changes_the_choice_on_pages_that_keep_nothing_and_name_nobody():
    member = district().member
    ballot = make.ballot()
    phone = browser_of(member)
    (code,) = issue_codes(ballot=ballot, places=1, by=SEED)
    open_ballot(ballot=ballot, by=SEED)
    sent = {"code": code, "step": "check", "q1": "good", "q2": ["b"]}
    session = dict(phone.session)
    too_many = phone.post("/vote/", sent | {"q2": ["a", "b", "c"]})
    assert (too_many.status_code, "最多只能选2项" in too_many.text) == (422, True)
    shown = phone.post("/vote/", sent)
    (form,) = lxml.html.fromstring(shown.text).xpath("//main//form")
    assert [answer.text_content() for answer in form.iter("dd")] == ["好", "白露", "已选1人，还可选1人"]
    assert (shown["Cache-Control"], member.person.name in shown.text) == ("no-store", False)
    assert (dict(phone.session), count_turnout(ballot).online) == (session, 0)
    carried = dict(form.form_values())
    assert 'value="b" checked' in phone.post("/vote/", carried | {"step": "change"}).text
    assert phone.post(form.action, carried).url == "/vote/thanks/"
    counts = Count.objects.order_by("question__position")
    assert [count.marks for count in counts] == [Marks({"good": 1}), Marks({"b": 1})]


def test_the_form_of_a_paper_count_reads_what_it_shows():
    marks = {"work": Marks({"good": 3, "poor": 0}, {}, 1), "seats": Marks({"a": 4, "b": 0, "c": 1}, {"丁一": 2})}
    count = PaperCount(6, 5, 1, marks)
    shown = {field.name: field.value() for field in PaperCountForm(ITEMS, count=count) if field.value() is not None}
    form = PaperCountForm(ITEMS, shown)
    assert (form.is_valid(), form.count) == (True, count)
    form = PaperCountForm(ITEMS, shown | {"q2-names": "丁一：１票\n\n丁一 1"})
    assert (form.is_valid(), form.count) == (True, count)
    assert list(PaperCountForm(ITEMS, shown | {"q2-names": "丁一 两票", "q1-1": "三"}).errors) == ["q1-1", "q2-names"]


def test_a_code_is_known_as_a_chinese_keyboard_or_a_tired_eye_types_it():
    assert hash_code("ｋ７０１－８a") == hash_code("K7OI-BA") != hash_code("K7OI-BB")
