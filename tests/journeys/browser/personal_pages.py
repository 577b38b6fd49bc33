"""Addresses that the rows of the matrix cannot fill for a page: what is one's own, and what must be asked along."""

from collections.abc import Callable
from datetime import date
from io import BytesIO

from django.urls import reverse

from taizhang.core.actor import Actor
from taizhang.domain.access.models import Grant
from taizhang.domain.assessments.actions.review_meetings import GRADE_OPTIONS
from taizhang.domain.assessments.models import ReviewMeeting, ReviewReport, SchemeDraft
from taizhang.domain.imports.actions import import_runs
from taizhang.domain.imports.cells import WholeTree
from taizhang.domain.inspections.models import Visit
from taizhang.domain.orgs.models import ImportRun, Membership
from taizhang.domain.records.actions.drafts import save_draft
from taizhang.domain.records.entries.entry import Absence, BallotEntry, DecisionEntry
from taizhang.domain.records.models import Activity, PaperUpload
from taizhang.domain.registers.actions.steps.steps import take_step
from taizhang.domain.registers.models import Entry, Register
from taizhang.kernel.ids import uuid7
from taizhang.kernel.voting.ballots import BallotQuestion, Marks
from taizhang.modules.appraisal.actions.talks import TalkEntry, record_talk
from taizhang.web.assessments.schemes.content import order_bands
from tests.everywhere.authorization.apps.assessments.scores import scheme
from tests.everywhere.authorization.apps.calendar import visit
from tests.everywhere.authorization.apps.forms import draft as checked_in
from tests.everywhere.authorization.apps.inspections.findings import own as own_finding
from tests.everywhere.authorization.apps.inspections.findings import own_letter
from tests.everywhere.authorization.apps.registers import TEXT as REGISTER_TEXT
from tests.everywhere.authorization.world import MOMENT, World
from tests.support.factories import cases, notices, registers
from tests.support.factories.assessments import scheme_draft
from tests.support.factories.ballots import counted
from tests.support.factories.duties import decision_duty, pack_draft
from tests.support.factories.files.office_lists import LISTS
from tests.support.factories.filling import BRANCHES, blank_form, upload
from tests.support.factories.modules.elections import meeting
from tests.support.factories.orgs import SEED
from tests.support.factories.schemes import published
from tests.support.scenarios.district import actor, gathering

LONG = "阿卜杜热依木·买买提艾力·努尔麦麦提"


def furnish(there: World) -> None:
    """A record that holds all a record can hold, and a person with a long name: the matrix's own rows are bare."""
    cast = there.cast
    people = list(Membership.objects.filter(organization=cast.first).values_list("person_id", flat=True))
    people.remove(cast.secretary.person_id)
    rich = gathering(
        cast,
        *("L05", "L04", "L01"),
        absences={people[0]: Absence("leave", "出差"), people[1]: Absence("absent", "")},
        decisions=(DecisionEntry(text="更换楼道灯", owner_id=people[2], due_on=date(2018, 6, 10)),),
        ballots=(BallotEntry(question="接收预备党员", yes=6, no=1),),
        topics=("学习报告",),
        minutes="先学习，再讨论。",
    )
    there.kept["activity", cast.first.pk] = rich
    there.member(cast.first)
    type(cast.member.person).objects.filter(pk=there.member(cast.first).pk).update(name=LONG)
    notices.notice(cast.secretary.person)
    scheme(there)


def _my_case(there: World) -> str:
    return reverse("my_case", kwargs={"key": cases.case(there.cast.secretary.person).pk})


def _assigned(there: World) -> str:
    """A decision that was given to the member."""
    duty = decision_duty(there.cast.first.placements.get(), assignee_id=there.cast.member.person_id)
    return reverse("duties:assigned", args=[duty.pk])


def _observing(there: World) -> str:
    """A visit on which the officer of the street goes."""
    made = visit(there, there.cast.first)
    Visit.objects.get(pk=made["key"]).assignments.create(
        person=there.cast.street_officer.person, leads=True, assigned_at=MOMENT
    )
    return reverse("inspections:observing", kwargs=made)


def _code(there: World) -> str:
    checked_in(there, there.cast.first)
    key = uuid7()
    person = there.cast.secretary.person
    save_draft(id=key, organization=there.cast.first, person=person, body={"title": ["主题党日"]}, at=MOMENT)
    return reverse("records:check_in_code", kwargs={"key": key})


def _next_letter(there: World) -> str:
    """A finding of the street's office about which a first letter was sent in vain."""
    own_letter(there, there.cast.street)
    return reverse("findings:new_letter", kwargs=own_finding(there, there.cast.street))


def _upload(there: World) -> str:
    by = {"offered_by_id": there.cast.secretary.person_id, "offered_by_name": there.cast.secretary.person.name}
    sent = PaperUpload.objects.create(files=["五月.xlsx"], offered_at=MOMENT, **by)
    return reverse("paper:upload", kwargs={"key": sent.pk})


def _grants(there: World) -> str:
    return f"/grants/endings/?id={Grant.objects.filter(person=there.cast.recorder.person).latest('starts_on').pk}"


def _batch(there: World) -> str:
    other = gathering(there.cast, of=there.cast.second, by=there.cast.other_secretary, held_on=date(2018, 5, 3))
    return f"/reviews/approvals/?id={_rich(there).submission_id}&id={other.submission_id}"


def _rich(there: World) -> Activity:
    found: Activity = there.kept["activity", there.cast.first.pk]
    return found


def _draft(page: str) -> Callable[[World], str]:
    """A page of the district office's own draft of the default scheme."""

    def address(there: World) -> str:
        def make() -> SchemeDraft:
            base = published()
            of = there.cast.district_officer.person
            return scheme_draft(of, base=base, content=order_bands(base.content))

        kept: SchemeDraft = there.once("own_draft", there.cast.first, make)
        return f"/schemes/drafts/{kept.pk}/{page}"

    return address


def _comparison(_there: World) -> str:
    return f"/schemes/{published().code}/1/comparison/?with=quarter.1"


def _counted(there: World) -> str:
    """The results of a meeting that is closed."""
    made = ReviewMeeting.objects.create(
        organization=there.cast.district,
        year=2017,
        held_on=date(2018, 1, 12),
        stage="closed",
        called_at=MOMENT,
        called_by_name="某",
        closed_at=MOMENT,
        ballots=9,
    )
    report = ReviewReport.objects.create(
        meeting=made, organization=there.cast.first, text="全年工作。", handed_in_at=MOMENT, comment="好。"
    )
    item = BallotQuestion(str(report.pk), "第一支部", GRADE_OPTIONS)
    marks = Marks({"good": 6, "fairly": 2}, abstained=1)
    made.ballot = counted(made.organization, item, marks)
    made.save()
    return reverse("reviewing:results", args=[made.pk])


def _elected(there: World) -> str:
    """A committee that was just elected and has still to choose its secretary."""
    held = meeting(there.cast.second).nominate().call_roll().count()
    return reverse("elections:posts", args=[held.election.pk])


def _talked(there: World) -> str:
    """A talk of the secretary with a member, of which nothing is written down yet."""
    cast = there.cast
    people = {"speaker_id": cast.secretary.person_id, "person_id": cast.member.person_id}
    entry = TalkEntry(organization_id=cast.first.pk, held_on=date(2018, 5, 16), text="", **people)
    return reverse("appraisal:new_note", args=[record_talk(entry=entry, by=actor(cast.secretary)).pk])


def _send_workbook(there: World) -> ImportRun:
    """A workbook that the district's officer sent to make a register of it."""
    person = there.cast.district_officer.person
    by = Actor(person.name, MOMENT, person_id=person.pk)
    file = BytesIO(LISTS[0].file())
    return import_runs.preview(
        kind="register", file=file, name="台账.xlsx", where=WholeTree(), by=by, fictional=True
    ).run


def _workbook(there: World) -> str:
    return reverse("registers:draft", kwargs={"key": _send_workbook(there).pk})


def _ended_register(there: World) -> str:
    """A workbook that is to go into a register which ended last year."""
    days = {"starts_on": date(2017, 1, 1), "ends_on": date(2017, 12, 31), "published_at": MOMENT}
    text = REGISTER_TEXT.replace("umbrellas", "old-umbrellas").replace("2018", "2017")
    ended = Register.objects.create(code="old-umbrellas", version=1, title_zh="失物登记", text=text, **days)
    return reverse("registers:ended_destination", args=[_send_workbook(there).pk, ended.code])


def _approved_change(there: World) -> str:
    """A request to merge the first branch into the second, which the street has approved."""

    def make() -> Entry:
        values = {"branch": there.cast.first.code, "into": there.cast.second.code, "reason": "党员人数不足。"}
        day = date(2018, 5, 10)
        entry = registers.entry(registers.register("branch-changes"), there.cast.first, day, change="merger", **values)
        for step in ("requested", "approved"):
            take_step(entry=entry, step=step, on=day, by=SEED)
        return entry

    return reverse("procedures:change", args=[there.once("approved_change", there.cast.first, make).pk])


def _dues_sheet(there: World) -> str:
    """A sheet of dues that the secretary sent, which leaves a question open."""
    person = there.cast.secretary.person
    by = Actor(person.name, MOMENT, person_id=person.pk)
    file = BytesIO(f"2018年第一季度党费收缴表\n姓名,应交党费,实交党费\n{person.name},120,120".encode())
    answers = {"organization": there.cast.first.code}
    run = import_runs.preview(kind="dues", file=file, name="党费.csv", answers=answers, where=WholeTree(), by=by).run
    return reverse("dues:sheet_one", kwargs={"key": run.pk})


def _filled_form(there: World) -> str:
    form = blank_form([*BRANCHES, "活动室面积"], total="formula")
    return reverse("filling:form", args=[upload(form, actor(there.cast.secretary)).pk])


def _form_to_publish(there: World) -> str:
    form = blank_form([*BRANCHES, "活动室面积"])
    return reverse("filling:publication", args=[upload(form, actor(there.cast.district_officer)).pk])


# Which role, or which other part of the cast, opens a page, and its address.
ADDRESSES: dict[str, tuple[str, Callable[[World], str]]] = {
    "access_grant_endings": ("C", _grants),
    "elections:posts": ("other_secretary", _elected),
    "appraisal:new_note": ("S", _talked),
    "dues:sheet_one": ("S", _dues_sheet),
    "filling:form": ("S", _filled_form),
    "filling:number": ("S", lambda there: f"{_filled_form(there)}numbers/2/6/"),
    "filling:publication": ("D", _form_to_publish),
    "duties:assigned": ("M", _assigned),
    "my_case": ("S", _my_case),
    "findings:new_letter": ("O", _next_letter),
    "inspections:observing": ("O", _observing),
    "procedures:change": ("O", _approved_change),
    "paper:upload": ("S", _upload),
    "records:check_in_code": ("S", _code),
    "reviews:approvals": ("O", _batch),
    "reviewing:results": ("S", _counted),
    "duties:waivers": ("O", lambda there: f"/duties/waivers/?id={there.duty(there.cast.first).pk}"),
    "history": ("S", lambda there: f"/history/?subject={_rich(there).pk}"),
    "ledger:not_applicable": ("S", lambda _there: "/ledger/not-applicable/?institution=L02"),
    "packs:draft": ("D", lambda there: f"/packs/drafts/{pack_draft(there.cast.district_officer.person).pk}/"),
    "schemes:comparison": ("S", _comparison),
    "schemes:draft": ("D", _draft("")),
    "schemes:draft_file": ("D", _draft("file/")),
    "schemes:what_if": ("D", _draft("what-if/?change=all")),
    "schemes:two_trees": ("D", _draft("what-if/HJ1/")),
    "schemes:publication": ("D", _draft("publication/")),
    "registers:draft": ("D", _workbook),
    "registers:ended_destination": ("D", _ended_register),
    "reviews:review": ("O", lambda there: reverse("reviews:review", kwargs={"key": _rich(there).submission_id})),
}

# The same address is another page for another post.
MORE = (
    *((letter, "/") for letter in "ODLMYCA"),
    *(("S", "/ledger/?view=duties"), ("O", "/ledger/?view=duties&state=undone"), ("O", "/ledger/?view=records")),
    *(
        ("O", "/ledger/"),
        ("D", "/organizations/?show=all"),
        ("D", "/filling/?view=burden"),
        ("M", "/me/ledger/"),
    ),
    *(("O", "/indicators/?table=life&by=month&period=2018&compare=previous"), ("O", "/wall/?table=life")),
    ("S", "/indicators/catalogue/?choose=members"),
    *(("S", "/inbox/?view=messages"), ("O", "/assignments/?view=circulars")),
    *(("O", "/scores/"), ("S", "/scores/?kind=year"), ("S", "/scores/HJ1/2018/")),
    *(("D", address) for address in ("/scores/", "/scores/?view=closing", "/scores/?view=below")),
    *(("S", "/calendar/?month=2018-06"), ("O", "/calendar/?month=2018-06")),
    *(("S", "/calendar/?view=list"), ("S", "/records/new/?organization=HJ1"), ("S", "/search/?q=hj")),
)
