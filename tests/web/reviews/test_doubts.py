"""A reviewer reads what the recorder was warned of, and approves such a record only with an answer."""

import re
from datetime import date, time

import pytest

from taizhang.domain.duties.models import Duty, Fulfilment
from taizhang.domain.records.actions.reviews import approve_records
from taizhang.domain.records.doubts import find_time_doubts
from taizhang.domain.records.models import Activity, Claim
from taizhang.kernel.ids import uuid7
from tests.support.scenarios.district import actor, browser_of, gathering

pytestmark = pytest.mark.slow
MARK = "需核实"
EMPTY = "未填写具体的议题或会议记录。"
SLIP = {"starts_at": "02:30", "ends_at": "16:30"}
TOPIC = {"topics": "学习党章"}
FULL_DAY = "L01 L03 L04 L05 L09 L11 L14"
ANSWER = "已查阅纸质会议记录。"
WITHHELD = "不计积分，考核不计分"
APPROVALS = "/reviews/approvals/"
PAGES = ("record", "ledger", "queue", "review", "approvals")
# Cases take turns at these pairs, each of which has a page of the record alone and a list.
PAIRS = (("record", "queue"), ("review", "ledger"), ("record", "approvals"))


def submit_and_read(town, kinds, values, names=PAGES):
    """Submit a record, and return the form's preview and some of the pages that show the record to either side."""
    secretary = browser_of(town.secretary)
    office = browser_of(town.street_officer)
    sent = {"id": uuid7(), "organization": "HJ1", "institutions": kinds.split(), "held_on": "2018-05-16", **values}
    preview = secretary.post("/records/preview/", sent).text
    pages = {
        "record": (secretary, secretary.post("/records/new/?organization=HJ1", sent).url),
        "ledger": (secretary, "/ledger/?view=records"),
        "queue": (office, "/reviews/"),
        "review": (office, f"/reviews/{Activity.objects.get(pk=sent['id']).submission_id}/"),
        "approvals": (office, f"{APPROVALS}?all=1"),
    }
    return [preview, *(browser.get(address).text for browser, address in map(pages.get, names))]


@pytest.mark.parametrize(
    ("kinds", "values", "sentence", "names"),
    [
        ("L02", {}, EMPTY, PAIRS[0]),
        ("L05", {"topics": "主题党日", "minutes": "略"}, EMPTY, PAIRS[1]),
        ("L01", {"decision-0-text": "略", "ballot-0-question": "同上", "ballot-0-yes": 9}, EMPTY, PAIRS[2]),
        ("L04", {**TOPIC, **SLIP}, "开始时间02:30在深夜或凌晨；02:30至16:30，时长超过12小时。", PAIRS[0]),
        ("L14", {}, "未填写党费已交金额。", PAIRS[1]),
        ("L05 L04 L06 L17", TOPIC, "党课一般不与组织生活会、组织关系合并开展。", PAIRS[2]),
        ("L01 L02 L13", TOPIC, "党员大会一般不与支委会合并开展。", PAIRS[0]),
        (f"{FULL_DAY} L12", TOPIC, "一次活动同时记为8项制度。", PAIRS[1]),
        ("L05 L06 L07 L12 L13 L16 L17 L18 L19", {}, "未填写具体的议题或会议记录；一次活动同时记为9项制度。", PAGES),
    ],
)
def test_both_sides_read_the_same_sentence_once_on_every_page(town, kinds, values, sentence, names):
    assert {page.count(sentence) for page in submit_and_read(town, kinds, values, names)} == {1}


@pytest.mark.parametrize(
    ("kinds", "sentence"),
    [("L15", "应到9人，实到1人，不足规定的8人。"), ("L01", "表决时有表决权的党员到会人数不足。")],
)
def test_a_meeting_or_a_vote_without_its_quorum_is_marked(town, kinds, sentence):
    others = town.first.memberships.exclude(person=town.secretary.person_id).values_list("person_id", flat=True)
    absences = {"absent": list(others), **{f"why-{key}": "9" for key in others}}
    pages = submit_and_read(town, kinds, {"ballot-0-question": "年度计划", "ballot-0-yes": 1, **absences})
    assert [page.count(sentence) for page in pages] == [1] * 6


@pytest.mark.parametrize(
    ("kinds", "values", "names"),
    [
        (FULL_DAY, TOPIC, PAGES),
        ("L05 L04", {**TOPIC, "starts_at": "07:00", "ends_at": "19:00"}, PAIRS[0]),
        ("L02", {"minutes": "研究了七一活动。"}, PAIRS[1]),
        ("L02", {"decision-0-text": "修好楼道灯"}, PAIRS[2]),
        ("L14", {"dues_paid": "0"}, PAIRS[0]),
    ],
)
def test_an_ordinary_record_is_not_marked(town, kinds, values, names):
    preview, *pages = submit_and_read(town, kinds, values, names)
    assert "审核人也会看到" not in preview
    assert {MARK in page for page in pages} == {False}


@pytest.mark.parametrize(
    ("starts_at", "ends_at", "codes"),
    [
        (time(0), time(23, 30), ["records.night", "records.too-long"]),
        (time(2, 30), time(4, 30), ["records.night"]),
        (time(4, 59), None, ["records.night"]),
        (None, time(4, 30), ["records.night"]),
        (time(23), time(23, 45), ["records.night"]),
        (time(7, 30), time(19, 31), ["records.too-long"]),
        (time(7, 30), time(19, 30), []),
        (time(5), time(6), []),
        (time(21), time(23, 30), []),
        (None, time(23, 30), []),
        (None, None, []),
    ],
)
def test_times_are_doubtful_at_night_and_beyond_twelve_hours(starts_at, ends_at, codes):
    assert [doubt.code for doubt in find_time_doubts(starts_at, ends_at)] == codes


def test_a_talk_needs_no_topic(town):
    pages = submit_and_read(town, "L08", {"named-L08": [town.secretary.person_id, town.member.person_id]}, PAIRS[1])
    assert not any(EMPTY in page for page in pages)


def test_the_queue_marks_a_possible_duplicate(town):
    gathering(town, title="上午的活动", topics=("学习党章",))
    assert all("可能与当天的“上午的活动”重复。" in page for page in submit_and_read(town, "L05", TOPIC, PAGES[:4]))


def test_the_reviewer_reads_the_remarks_that_mark_nothing(town):
    record = gathering(town, "L05", "L14", topics=("学习党章",))
    page = browser_of(town.street_officer).get(f"/reviews/{record.submission_id}/").text
    assert "党费" in page.split("填报时的提示")[1].split("</p>")[0]


def test_the_lists_show_the_kinds_and_the_first_topic_as_text(town):
    gathering(town, "L05", "L04", topics=("学习<b>党章", "研究楼道灯"))
    for address in ("/reviews/", f"{APPROVALS}?all=1", "/ledger/?view=records"):
        page = browser_of(town.street_officer).get(address).text
        assert "主题党日、党课 · 学习&lt;b&gt;党章" in page
        assert "研究楼道灯" not in page


def test_the_list_of_an_earlier_day_shows_no_doubts_of_today(town):
    record = gathering(town, topics=())
    page = browser_of(town.secretary).get("/ledger/?view=records&on=2018-05-20").text
    assert (record.title in page, MARK in page) == (True, False)


def test_approving_all_leaves_marked_records_waiting(town):
    ordinary = gathering(town, topics=("学习党章",))
    marked = gathering(town, "L02", held_on=date(2018, 5, 14), topics=())
    office = browser_of(town.street_officer)
    page = office.get(APPROVALS, {"all": 1}).text
    assert ("通过1条" in page, 'type="checkbox"' in page.split("<main")[1]) == (True, False)
    sent = {"all": 1, "checked": marked.submission_id, "answer": ANSWER}
    assert "另有1条需核实" in office.post(APPROVALS, sent, follow=True).text
    assert list(Activity.objects.approved()) == [ordinary]


def approve(town, record, **sent):
    return browser_of(town.street_officer).post(f"/reviews/{record.submission_id}/approval/", sent, follow=True)


def find_duty(town, code):
    return Duty.objects.get(organization=town.first, institution=code, occurrence="2018-M05")


def test_only_a_doubtful_record_asks_for_an_answer_and_needs_one(town):
    ordinary = gathering(town, topics=("学习党章",))
    marked = gathering(town, "L02", held_on=date(2018, 5, 14), topics=())
    pages = [browser_of(town.street_officer).get(f"/reviews/{row.submission_id}/").text for row in (ordinary, marked)]
    assert ['name="answer"' in page for page in pages] == [False, True]
    approve(town, ordinary)
    assert "须填写核实情况" in approve(town, marked).text
    approve(town, marked, answer="无")
    assert list(Activity.objects.waiting()) == [marked]


def test_the_mark_stays_with_the_answer_and_its_author(town):
    record = gathering(town, topics=())
    approve(town, record, answer=ANSWER)
    secretary = browser_of(town.secretary)
    addresses = (f"/records/{record.pk}/", f"/duties/{find_duty(town, 'L05').pk}/", "/ledger/?view=records")
    pages = [secretary.get(address).text for address in addresses]
    assert all("存疑通过" in page and f"{town.street_officer.person.name}核实：{ANSWER}" in page for page in pages)
    assert [WITHHELD in page for page in pages] == [True, True, False]
    Claim.objects.update(confirmed_at=record.recorded_at)
    assert [WITHHELD in secretary.get(address).text for address in addresses] == [False] * 3


@pytest.mark.parametrize(
    ("kinds", "is_accepted", "words"), [("fitting", False, "未予认可"), ("all", True, "存疑，不计为完成")]
)
def test_the_reviewer_chooses_whether_the_other_kinds_count(town, kinds, is_accepted, words):
    record = gathering(town, "L02", "L05", topics=("学习党章",))
    assert "主题党日一并认可" in browser_of(town.street_officer).get(f"/reviews/{record.submission_id}/").text
    approve(town, record, answer=ANSWER, kinds=kinds)
    duty = find_duty(town, "L05")
    assert not hasattr(duty, "fulfilment")
    assert words in browser_of(town.secretary).get(f"/records/{record.pk}/").text
    assert ("不计入本任务" in browser_of(town.secretary).get(f"/duties/{duty.pk}/").text) is not is_accepted


@pytest.mark.parametrize(
    ("kinds", "values", "is_told"), [("L05", {}, True), ("L02 L05", TOPIC, True), ("L05", {**TOPIC, **SLIP}, False)]
)
def test_the_form_says_which_kinds_would_meet_no_duty(town, kinds, values, is_told):
    preview, page = submit_and_read(town, kinds, values, ["record"])
    assert [bool(re.search("主题党日也?不计为完成", text)) for text in (preview, page)] == [is_told] * 2


def test_the_branch_replaces_a_doubted_record_of_an_earlier_month(town):
    empty = gathering(town, held_on=date(2018, 4, 16), topics=())
    approve(town, empty, answer=ANSWER)
    duty = empty.duties.get()
    secretary = browser_of(town.secretary)
    assert f"duty={duty.pk}" in secretary.get(f"/records/{empty.pk}/").text
    form = secretary.get(f"/records/new/?organization=HJ1&duty={duty.pk}&held_on=2018-05-16", follow=True).text
    assert f'name="duties" value="{duty.pk}"' in form
    sent = {"id": uuid7(), "organization": "HJ1", "institutions": "L05", "held_on": "2018-05-16", **TOPIC}
    assert f'name="duties" value="{duty.pk}">' in secretary.post("/records/preview/", sent).text
    assert "将取代存疑的记录" in secretary.post("/records/preview/", {**sent, "held_on": "2018-04-20"}).text
    secretary.post("/records/new/?organization=HJ1", {**sent, "duties": duty.pk})
    approve(town, Activity.objects.get(pk=sent["id"]))
    assert Fulfilment.objects.get(duty=duty).source_id == sent["id"]
    assert WITHHELD not in secretary.get(f"/records/{empty.pk}/").text


def test_the_district_lists_what_was_approved_with_doubts(town):
    answered = gathering(town, title="已核实的活动", topics=())
    unanswered = gathering(town, "L02", title="未核实的活动", held_on=date(2018, 5, 14), topics=())
    ordinary = gathering(town, "L04", title="普通的活动", held_on=date(2018, 5, 15), topics=("学习党章",))
    approve(town, answered, answer=ANSWER)
    approve_records(submission_ids=[unanswered.submission_id, ordinary.submission_id], by=actor(town.street_officer))

    def list_titles(which, office):
        page = (
            browser_of(town.district_officer)
            .get("/ledger/", {"view": "records", "doubts": which, "organization": office.code})
            .text
        )
        return [record.title for record in (answered, unanswered, ordinary) if record.title in page]

    assert list_titles("approved", town.street) == [answered.title, unanswered.title]
    assert list_titles("unanswered", town.street) == [unanswered.title]
    assert list_titles("approved", town.unit_branch) == []
