"""Time the work of branches and offices that an earlier commit may lack. Each scenario yields labelled seconds."""

from datetime import date
from decimal import Decimal
from io import BytesIO

from taizhang.core.actor import Actor
from taizhang.domain.access.models import Account
from taizhang.domain.imports.actions import import_runs
from taizhang.domain.imports.cells import WholeTree
from taizhang.domain.orgs.kinds import PostKind
from taizhang.domain.orgs.models import Organization, Post
from taizhang.domain.procedures.branch_changes.actions import make_branch_change
from taizhang.domain.records.actions.planning import plan_gathering
from taizhang.domain.records.planning import PlanEntry
from taizhang.domain.registers.actions.steps.steps import take_step
from taizhang.domain.registers.drafting.actions import approve_draft, submit_draft
from taizhang.domain.registers.models import Entry
from taizhang.modules.dues.actions.cash import spend_dues
from taizhang.modules.dues.entries import ExpenseEntry
from taizhang.modules.elections.actions import confirmation, preparation, voting
from taizhang.modules.elections.choices import Contest
from taizhang.modules.elections.entries import CountEntry, ElectionEntry
from taizhang.modules.elections.models import Election
from taizhang.modules.elections.proceedings import load_proceedings
from taizhang.seeds.elections import VACANT
from taizhang.seeds.planning import SECRETARY
from taizhang.seeds.registers import branch_changes
from taizhang.seeds.visits import DISTRICT, STREET, officer
from taizhang.web.ui.clock import now, today
from tools.bench.page_timer import find_username
from tools.bench.waiting.clock import measure_cold, open_page
from tools.bench.waiting.scenarios import BRANCH, Steps

DRAFTED_ROWS = 200


def prepare_meeting() -> Steps:
    """Open the form with its suggestions as a secretary, plan a gathering, and print its papers."""
    yield "Preparing a meeting: the form", measure_cold(open_page, SECRETARY, "/calendar/plans/new/")
    person = Account.objects.get(username=SECRETARY).person
    entry = PlanEntry(institutions=("L05",), day=date(2018, 7, 16), place="社区党群服务中心", theme="重温入党誓词")
    branch = Organization.objects.get(code=BRANCH)
    by = Actor(person.name, now(), person.pk)
    yield "Preparing a meeting: saving", measure_cold(plan_gathering, organization=branch, entry=entry, by=by)
    papers = f"/calendar/plans/{entry.id}/papers.pdf"
    yield "Preparing a meeting: its papers", measure_cold(open_page, SECRETARY, papers)


def read_briefing() -> Steps:
    """Open the briefing on the whole district, and print it."""
    username = find_username("district_office")
    yield "The district's briefing", measure_cold(open_page, username, f"/organizations/{DISTRICT}/briefing/")
    yield "The district's briefing as PDF", measure_cold(open_page, username, f"/organizations/{DISTRICT}/briefing.pdf")


def fill_vacancy() -> Steps:
    """Hold a by-election in the branch that has a vacancy, submit its result, and confirm it."""
    branch = Organization.objects.get(code=VACANT)
    secretary = Post.objects.on(today()).get(organization=branch, kind=PostKind.SECRETARY).person
    by = Actor(secretary.name, now(), secretary.pk)
    entry = ElectionEntry(held_on=today(), seats=1)
    election = preparation.open_election(organization=branch, entry=entry, is_by_election=True, by=by)
    proceedings = load_proceedings(Election.objects.with_stage().get(pk=election.pk))
    winner, loser, *_others = proceedings.eligible
    preparation.nominate(election=election, candidates={Contest.COMMITTEE: [winner, loser]}, by=by)
    voting.call_roll(election=election, absent=(), unexcused=(), by=by)
    voters = len(proceedings.entitled)
    count = CountEntry(number=1, handed_out=voters, returned=voters, valid=voters, votes={winner: voters, loser: 0})
    voting.count_papers(election=election, entry=count, by=by)
    voting.assign_posts(election=election, posts={}, by=by)
    yield "Submitting a by-election", measure_cold(confirmation.submit_election, election=election, by=by)
    office = officer(STREET, now())
    yield "Confirming a by-election", measure_cold(confirmation.confirm_election, election=election, by=office)


def merge_branches() -> Steps:
    """Approve the demo's request to merge two branches, and merge them."""
    # The copies of the request in an enlarged district have further characters in the codes of their branches.
    entry = Entry.objects.filter(register_code=branch_changes.CODE).earliest("organization__code")
    by = officer(DISTRICT, now())
    yield "Approving a merger of branches", measure_cold(take_step, entry=entry, step="approved", on=today(), by=by)
    yield "Merging the branches", measure_cold(make_branch_change, entry=entry, on=today(), because="批复同意", by=by)


def spend_from_dues() -> Steps:
    """Enter an expense of a street, and print its statement of dues."""
    entry = ExpenseEntry(
        organization_id=Organization.objects.get(code=STREET).pk,
        purpose="training",
        amount=Decimal(500),
        dated_on=today(),
        decided_on=today(),
        voucher="记-5-09",
    )
    yield "Entering an expense", measure_cold(spend_dues, entry=entry, by=officer(STREET, now()))
    statement = f"/dues/accounts/{STREET}/statement.pdf"
    yield "A street's statement of dues", measure_cold(open_page, find_username("district_office"), statement)


def approve_drafted_list() -> Steps:
    """Draft a register from a street's list, and approve it, which publishes it and imports the rows."""
    rows = [f"第{number}批沙袋,{number % 9 + 1}号仓库,{number % 50 + 1}" for number in range(1, DRAFTED_ROWS + 1)]
    file = BytesIO("\n".join(["物资名称,存放地点,数量", *rows]).encode())
    answers = {"new": "yes", "issuer": STREET, "organization": STREET, "fillers": "branches"}
    street = officer(STREET, now())
    preview = import_runs.preview(
        kind="register", file=file, name="物资.csv", answers=answers, where=WholeTree(), by=street
    )
    basis = {"title": "防汛物资", "document": "防汛预案"}
    submission = submit_draft(run=preview.run, basis=basis, where=WholeTree(), by=street)
    by = officer(DISTRICT, now())
    seconds = measure_cold(approve_draft, submission=submission, where=WholeTree(), cap_basis="防汛预案", by=by)
    yield f"Approving a drafted list of {DRAFTED_ROWS} rows", seconds
