"""Users leave pages open while others revise the waiting work, and undo what others have built on."""

from collections.abc import Callable
from uuid import UUID

from taizhang.core.actions import last_entry_number
from taizhang.domain.duties.actions import waivers
from taizhang.domain.duties.explanations import Explanation
from taizhang.domain.inspections.findings.actions import findings, rectification
from taizhang.domain.inspections.models import Finding, Progress
from taizhang.domain.records.actions import records
from taizhang.domain.records.models import Activity
from taizhang.domain.registers.actions.entries.entries import remove_entry
from taizhang.modules.appraisal.models import Appraisal
from taizhang.modules.committees.models import Resolution
from taizhang.modules.dues.actions import payments
from taizhang.modules.dues.models import Collection, Remittance
from taizhang.modules.elections.models import Election
from taizhang.modules.learning.models import SessionAttendance
from taizhang.web.records.stored_forms import form_from_record
from tests.journeys.simulation.checks.waiting import DECISIONS, IDENTIFIER, read_answer
from tests.journeys.simulation.district import STREETS, TOP, District, NoSubject, OpenPage
from tests.journeys.simulation.events import Affected, event
from tests.journeys.simulation.events.dues import name_list, note_withdrawn
from tests.journeys.simulation.users import BECAUSE, User, rolled_back

# This states a second time, apart from the audit trail, what a page shows of the row that its form names.
SHOWN: dict[str, Callable] = {
    "/reviews/*/approval/": lambda key: Activity.objects.filter(submission=key).values("title", "place", "topics"),
    "/findings/*/acceptance/": lambda key: Progress.objects.filter(rectification__finding=key).values("words"),
    "/duties/*/explanation/answer/": lambda key: Explanation.objects.waiting().filter(duty=key).values("words"),
}
DECISION_FORM = ".//form[@id='decision-form']"
REVISIONS = "revise_record replace_explanation replace_rectification"


@event(10, then=f"{REVISIONS} press_open_page press_open_page")
def leave_page_open(district):
    """Open the lines of an office's to-do page, and keep one form of each kind in `SHOWN`."""
    user = district.office(district.random.choice([TOP, *STREETS]))
    links = user.open("/inbox/").xpath(".//*[contains(@class, 'tz-task')]//a[starts-with(@href, '/inbox/')]")
    by_verb = {link.text_content().strip().partition("：")[0]: link.get("href") for link in links}
    forms = [form for address in by_verb.values() for form in user.open(address).xpath(DECISION_FORM)]
    kept = [form for form in forms if IDENTIFIER.sub("*", form.action) in SHOWN]
    if not kept:
        raise NoSubject
    for form in kept:
        kind, key = IDENTIFIER.sub("*", form.action), UUID(form.action.split("/")[2])
        fields = read_answer(form) | DECISIONS[kind]
        district.open_pages[key] = OpenPage(key, kind, user, form.action, fields, list(SHOWN[kind](key)))


@event(8)
def press_open_page(district):
    """The decision is rolled back, so the page can be pressed again after further events."""
    page = district.choose(district.open_pages.values())
    is_changed = page.shown != list(SHOWN[page.kind](page.pk))
    before = last_entry_number()
    with rolled_back():
        User(page.user.account).client.post(page.address, page.fields)  # The user has signed in again.
        is_decided = last_entry_number() > before
    assert not (is_changed and is_decided), f"{page.address} was decided by somebody who saw only {page.shown}."
    if district.random.random() < 0.5:
        del district.open_pages[page.pk]


@event(3, then="press_open_page")
def revise_record(district):
    waiting = Activity.objects.waiting().filter(election=None, dues_collections=None)
    activity = district.choose(waiting.filter(submission__in=district.open_pages) or waiting)
    fields = dict(form_from_record(activity).data.lists()) | {"place": f"{district.random.randrange(100, 999)}会议室"}
    district.secretary(activity.organization.code).submit(f"/records/{activity.pk}/revision/", **fields)


@event(2, then="press_open_page")
def replace_explanation(district):
    waiting = Explanation.objects.waiting()
    duty = district.choose(waiting.filter(duty__in=district.open_pages) or waiting).duty
    by = district.secretary(duty.organization.code).by
    waivers.withdraw_explanation(duties=[duty.pk], by=by)
    waivers.explain_duties(duty=duty, words=f"党员外出{district.random.randrange(10, 99)}天", by=by)


@event(2, then="press_open_page")
def replace_rectification(district):
    """A colleague sends a rectification back, and the branch submits another."""
    finding = district.choose(Finding.objects.filter(rectification__submission__state="submitted"))
    by = district.secretary(finding.organization.code).by
    findings.return_rectification(finding=finding, because=BECAUSE, by=district.office(colleague=1).by)
    rectification.submit_rectification(finding=finding, words=f"{district.today}又补记了一次", by=by)


@event(2, then="open_appraisal announce_grades submit_appraisal_again")
def withdraw_graded_record(district):
    appraisals = Appraisal.objects.active()
    activity = district.choose(appraisals.exclude(announced_at=None) or appraisals).activity
    records.withdraw_record(activity=activity, because=BECAUSE, by=district.secretary(activity.organization.code).by)
    return Affected(f"/records/{activity.pk}/", activity.organization.code)


@event(1, then="announce_grades")
def submit_appraisal_again(district):
    activity = district.choose(Appraisal.objects.filter(activity__submission__state="withdrawn")).activity
    fields = dict(form_from_record(activity).data.lists())
    district.secretary(activity.organization.code).submit(f"/records/{activity.pk}/revision/", **fields)


@event(2)
def withdraw_remitted_collection(district):
    remitters = Remittance.objects.active().values("organization")
    collection = district.choose(Collection.objects.active().filter(organization__in=remitters))
    rows = list(collection.payments.active())
    payments.withdraw_collection(collection=collection, by=district.secretary(collection.organization.code).by)
    note_withdrawn(district, rows)
    return name_list(collection, "collections")


@event(1)
def reverse_record_of_election(district):
    activity = district.choose(Election.objects.exclude(confirmed_on=None)).activity
    district.office().change(f"submissions/{activity.submission_id}", "reversal", because=BECAUSE)
    return Affected(f"/records/{activity.pk}/", activity.organization.code, BECAUSE)


@event(1)
def remove_attended_course(district):
    sessions = {row.session for row in SessionAttendance.objects.select_related("session__course__entry")}
    return _remove(district, district.choose(sessions).course.entry)


@event(0.5)
def remove_deciding_meeting(district):
    return _remove(district, district.choose(Resolution.objects.filter(entry__removed_at=None)).entry)


def _remove(district: District, entry) -> Affected:
    remove_entry(entry=entry, because=BECAUSE, by=district.office(entry.organization.code).by)
    return Affected(f"/registers/entries/{entry.pk}/", entry.organization.code)
