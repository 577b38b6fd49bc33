"""Both sides can open returned work, its reason is on top, and the office's delay is not charged to the branch."""

import re
from datetime import UTC, date, datetime, time, timedelta
from pathlib import Path

import pytest
from lxml import html

import taizhang
from taizhang.domain.assignments.actions.answers import answer_assignment, return_answer
from taizhang.domain.duties.models import Fulfilment
from taizhang.domain.inspections.models import Finding
from taizhang.domain.notices.models import Notice
from taizhang.domain.records.actions.reviews import approve_records, undo_approvals
from taizhang.domain.records.models import Activity
from taizhang.domain.registers.actions.logs.reviews import confirm_log_row
from taizhang.domain.registers.actions.logs.rows import LogInput, correct_log_row
from taizhang.domain.registers.models import LogRow
from taizhang.kernel.errors import Refused
from tests.support.factories import assignments
from tests.support.factories.orgs import SEED
from tests.support.scenarios.district import actor, browser_of, read_to_do
from tests.web import returned_kinds as kinds
from tests.web.registers.helpers import read_inputs
from tests.web.returned import read_return

pytestmark = [pytest.mark.usefixtures("demo_day"), pytest.mark.slow]
BECAUSE = "还差<两>户"
KINDS = {
    "answer_explanations": kinds.explanation,
    "decide_remittance": kinds.remittance,
    "reopen_answers": kinds.form,
    "reopen_case": kinds.case_answer,
    "return_answer": kinds.assignment,
    "return_correction": kinds.correction,
    "return_draft": kinds.register_draft,
    "return_election": kinds.election,
    "return_log_row": kinds.log_row,
    "return_rectification": kinds.rectification,
    "return_report": kinds.report,
    "return_step": kinds.step,
    "send_back_record": kinds.record,
}
TIMED = (kinds.record, kinds.assignment, kinds.rectification, kinds.step, kinds.received_step)
REPLY = "两户已迁出"
# The reviewer of these reads no comparison, for the reason given.
UNCOMPARED = {
    kinds.case_answer: "The case's page shows the whole conversation.",
    kinds.form: "The answer's page lists all its corrections below the reason.",
}
COMPARED = [*(kind for kind in KINDS.values() if kind not in UNCOMPARED), kinds.received_step]
# The forms of these have no input for a sentence.
WITHOUT_REPLY = (kinds.record, kinds.correction, kinds.log_row, kinds.election, kinds.explanation, kinds.remittance)
# These end a request for good, or undo the user's own act, so nothing is to be corrected.
FINAL = """decide_entry_days decide_exemptions decide_relief decide_veto decline_lost_changes decline_reading
reject_override reject_recovery"""
OWN = """reopen_account reopen_accounts_of_holders reopen_ballot reopen_decision reopen_relief reopen_remittance
reopen_corrections reopen_entry reopen_explanations reopen_override reopen_self_report reopen_survey reopen_visit"""
RETURNING = re.compile(r"@action\ndef ((?:(?:return|send_back|reject|decline|reopen|decide)_|answer_expl)\w+)")


class Course:
    """Work whose days are counted from its last day."""

    def __init__(self, town, kind):
        self.work = kind(town)
        self.was_returned = False
        self.submitter = getattr(town, self.work.submitter)
        self.reviewer = getattr(town, self.work.reviewer)

    def day(self, days):
        return self.work.last_day + timedelta(days=days)

    def by(self, account, days):
        return actor(account, datetime.combine(self.day(days), time(2), UTC))

    def submit(self, days):
        by = self.by(self.submitter, days)
        return (
            self.work.reply(because=REPLY, by=by) if self.was_returned and self.work.reply else self.work.submit(by=by)
        )

    def send_back(self, days):
        self.was_returned = True
        self.work.send_back(because=BECAUSE, by=self.by(self.reviewer, days))

    def withdraw(self, days):
        self.work.withdraw(by=self.by(self.submitter, days))

    def is_overdue(self, days):
        [answer] = self.work.is_overdue(self.day(days))
        return answer


def open_page(client, address):
    response = client.get(address, follow=True)
    assert response.status_code == 200
    return html.fromstring(response.text)


def open_correction(client, page):
    """Return the text of the page on which the work is corrected."""
    links = page.xpath("//*[@data-returned]//a[contains(., '修改')]/@href")
    return client.get(links[0]).text if links else html.tostring(page, encoding="unicode")


def read_resubmissions(course):
    """Yield the text of each page on which the reviewer decides, and that of its note about the earlier return."""
    client = browser_of(course.reviewer)
    pages = [open_page(client, "/inbox/")] if course.work.is_in_to_do else []
    if course.work.is_on_page:
        pages.append(open_page(client, course.work.address))
    for page in pages:
        [note] = page.xpath("//*[@data-resubmitted]")
        yield page.text_content(), note.text_content()


def test_every_action_that_sends_work_back_has_a_kind():
    sources = Path(taizhang.__file__).parent.rglob("*.py")
    actions = {name for path in sources for name in RETURNING.findall(path.read_text())}
    assert actions == {*KINDS, *FINAL.split(), *OWN.split()}


@pytest.mark.parametrize("kind", KINDS.values())
def test_the_submitter_is_told_and_both_sides_read_the_reason_on_top_until_it_is_corrected(town, kind):
    course = Course(town, kind)
    work = course.work
    client = browser_of(course.submitter)
    work.submit(by=actor(course.submitter, min(SEED.at, course.by(course.submitter, 0).at)))
    Notice.objects.all().delete()
    work.send_back(because=BECAUSE, by=actor(course.reviewer, SEED.at))
    if kind is kinds.form:  # The other returns answer a line, and test_decisions_wait.py finds them under done.
        assert "/forms/sendings/" in browser_of(course.reviewer).get("/inbox/?view=done").text
    notice = Notice.objects.get(person=course.submitter.person)
    to_do = read_to_do(client)
    assert any(address in to_do for address in (work.form_address or work.address, notice.link, str(notice.pk)))
    assert "还差" in to_do or kind not in (kinds.record, kinds.assignment, kinds.rectification, kinds.report)
    page = open_page(client, work.address)
    assert BECAUSE in read_return(page)
    assert ("6月7日" in read_return(page)) or kind not in TIMED
    assert work.typed in open_correction(client, page)
    assert BECAUSE in read_return(open_page(browser_of(course.reviewer), work.reviewer_address or work.address))
    (work.change or work.submit)(by=actor(course.submitter, SEED.at + timedelta(minutes=1)))
    assert not read_return(open_page(client, work.address))
    if kind is kinds.form:
        [note] = open_page(browser_of(course.reviewer), work.reviewer_address).xpath("//*[@data-resubmitted]")
        assert BECAUSE in note.text_content() and "未作任何修改" in note.text_content()
    if kind in COMPARED:
        for page, note in read_resubmissions(course):
            assert BECAUSE in note and work.changed in (page if kind is kinds.correction else note)


def test_a_returned_answer_is_for_now_although_its_deadline_is_far(town):
    duty = assignments.duty_of(assignments.assignment(town.street, town.first, due_on=date(2018, 6, 29)), town.first)
    client = browser_of(town.secretary)
    assert str(duty.pk) not in read_to_do(client)
    answer_assignment(duty=duty, words="已办", by=actor(town.secretary, SEED.at))
    return_answer(duty=duty, because=BECAUSE, by=actor(town.street_officer, SEED.at))
    assert str(duty.pk) in read_to_do(client)


@pytest.mark.parametrize("kind", [kind for kind in COMPARED if kind not in WITHOUT_REPLY])
def test_unchanged_work_comes_back_only_with_a_sentence_which_its_reviewer_reads(town, kind):
    course = Course(town, kind)
    work = course.work
    by = actor(course.submitter, SEED.at)
    work.submit(by=by)
    work.send_back(because=BECAUSE, by=actor(course.reviewer, SEED.at))
    with pytest.raises(Refused) as refused:
        work.reply(because="", by=by)
    assert refused.value.code == "reviews.unchanged"
    work.reply(because=REPLY, by=by)
    for _page, note in read_resubmissions(course):
        assert BECAUSE in note and REPLY in note


@pytest.mark.parametrize(
    ("kind", "name", "path"), [(kinds.step, "reply-to-return", "steps/"), (kinds.report, "because", "handover/")]
)
def test_the_form_of_returned_work_asks_for_the_sentence(town, kind, name, path):
    course = Course(town, kind)
    course.work.submit(by=actor(course.submitter, SEED.at))
    course.work.send_back(because=BECAUSE, by=actor(course.reviewer, SEED.at))
    client = browser_of(course.submitter)
    [form] = open_page(client, course.work.address).xpath(f"//form[contains(@action, '{path}')][.//*[@name='{name}']]")
    values = dict(form.form_values()) | {"to": town.district_officer.person_id}
    assert "退回后未作任何修改" in client.post(form.action, values, follow=True).text
    client.post(form.action, values | {name: REPLY})
    assert all(REPLY in note for _page, note in read_resubmissions(course))


@pytest.mark.parametrize("kind", TIMED)
def test_a_return_gives_seven_days_only_to_work_that_came_in_time(town, kind):
    course = Course(town, kind)
    course.submit(0)
    assert not course.is_overdue(10)
    course.send_back(10)
    assert [course.is_overdue(days) for days in (17, 18)] == [False, True]

    # Submitting on the last day and withdrawing gains no time.
    course.submit(17)
    course.withdraw(18)
    assert course.is_overdue(18)
    course.submit(19)
    course.send_back(20)
    assert course.is_overdue(20)


@pytest.mark.parametrize(("move", "is_late"), [(Course.send_back, False), (Course.withdraw, True)])
def test_a_score_counts_the_first_submission_after_a_return_but_not_after_a_withdrawal(town, move, is_late):
    for course in (Course(town, kinds.rectification), Course(town, kinds.record)):
        course.submit(0)
        move(course, 70)
        course.submit(77)
    approve_records(submission_ids=[Activity.objects.get().submission_id], by=course.by(course.reviewer, 90))
    assert Fulfilment.objects.get().recorded_on == course.day(77 if is_late else 0)
    assert Finding.objects.past_due(course.day(90)).filter(is_late=is_late).exists()


def test_the_ledger_and_the_pages_of_a_returned_record_agree_on_its_last_day(town, settings):
    course = Course(town, kinds.record)
    record = course.submit(0)
    course.send_back(10)
    duty = f"/duties/{record.claims.get().duty_id}/"
    client = browser_of(town.secretary)
    for days, state in ((18, "overdue"), (17, "open")):
        settings.TODAY = course.day(days)
        assert duty in client.get(f"/ledger/?view=duties&period=2018-M05&state={state}").text
    for address in (duty, f"/records/{record.pk}/revision/"):
        assert f"6月{settings.TODAY.day}日前" in read_return(open_page(client, address))


def test_the_submitter_learns_why_an_approval_was_revoked(town):
    work = kinds.record(town)
    keys = [work.submit(by=actor(town.secretary, SEED.at)).submission_id]
    approve_records(submission_ids=keys, by=actor(town.street_officer, SEED.at))
    undo_approvals(submission_ids=keys, because=BECAUSE, by=actor(town.street_officer, SEED.at))
    notice = Notice.objects.get(person=town.secretary.person, kind="approval-revoked")
    assert BECAUSE in read_return(open_page(browser_of(town.secretary), notice.link))


def test_a_returned_correction_of_a_log_row_can_be_sent_again_as_it_was_typed(town):
    work = kinds.log_row(town)
    [row] = work.submit(by=actor(town.secretary, SEED.at))
    confirm_log_row(row=row, by=actor(town.street_officer, SEED.at))
    correct_log_row(
        row=row, given=LogInput(row.on, {"words": "十四户"}), because="漏填", by=actor(town.secretary, SEED.at)
    )
    work.send_back(because=BECAUSE, by=actor(town.street_officer, SEED.at))
    client = browser_of(town.secretary)
    [address] = open_page(client, work.address).xpath("//*[@data-returned]//a/@href")
    client.post(address, read_inputs(client.get(address).text) | {"because": "已核实"})
    assert LogRow.objects.waiting().get().values == {"words": "十四户"}


def test_an_election_and_its_record_are_one_line_and_a_batch_leads_to_the_election(town):
    work = kinds.election(town)
    work.submit()
    work.send_back(because=BECAUSE, by=actor(town.street_officer))
    record = Activity.objects.get(election__isnull=False)
    to_do = read_to_do(browser_of(town.secretary))
    assert work.address in to_do and str(record.pk) not in to_do

    work.submit()
    office = browser_of(town.street_officer)
    titles = [line.text for line in open_page(office, "/inbox/").find_class("tz-item-title")]
    assert len([title for title in titles if "换届选举" in title]) == 1
    assert open_page(office, f"/reviews/approvals/?id={record.submission_id}").xpath(f"//a[@href='{work.address}']")
