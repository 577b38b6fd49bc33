"""Registers and their entries made through their own actions."""

from collections.abc import Mapping
from datetime import date
from functools import cache
from typing import Any

from taizhang.domain.orgs.kinds import Kind
from taizhang.domain.orgs.models import Membership, Organization, Person, Placement
from taizhang.domain.procedures.roster.actions.handovers import pass_entry
from taizhang.domain.registers.actions.entries.certificates import issue_certificate
from taizhang.domain.registers.actions.entries.entries import EntryInput, add_entry, change_entry
from taizhang.domain.registers.actions.logs.rows import LogInput, add_log_rows
from taizhang.domain.registers.actions.steps.steps import take_step
from taizhang.domain.registers.actions.versions.publication import publish_register
from taizhang.domain.registers.actions.versions.rollovers import restart_register
from taizhang.domain.registers.actions.word_forms import publish_word_form
from taizhang.domain.registers.definitions.fields import FieldDefinition
from taizhang.domain.registers.definitions.papers import PlaceholderSource
from taizhang.domain.registers.definitions.placeholders import ENTRY
from taizhang.domain.registers.definitions.reader.files import load_definition, parse_definition
from taizhang.domain.registers.definitions.register import RegisterDefinition
from taizhang.domain.registers.models import (
    AdmissionPlan,
    Certificate,
    Correction,
    Deadline,
    Entry,
    EntryMove,
    Layout,
    LogRow,
    Participation,
    Register,
    Rollover,
    StepMeeting,
    StepTaken,
    StoredOutlook,
    Turn,
    UncertainMatch,
)
from taizhang.domain.registers.papers.catalogue import WordForm
from taizhang.domain.registers.values.validation import InputContext, ParsedCell
from taizhang.domain.registers.values.written_texts import store_cell
from taizhang.domain.reports.models import Template
from taizhang.domain.reports.templates import write_form_file
from taizhang.packs import REGISTERS
from tests.support.factories.orgs import DAY, SEED, branch, person, street


@cache
def _load_supplied(code: str) -> RegisterDefinition:
    return load_definition(REGISTERS / f"{code}.yaml")


def register(code: str = "investment-projects", *, text: str = "") -> Register:
    """A register that ships, or one of a text."""
    definition = parse_definition(text.encode(), code) if text else _load_supplied(code)
    return publish_register(definition=definition, by=SEED)


def entry(
    of: Register | None = None, organization: Organization | None = None, opened_on: date | None = None, **values: Any
) -> Entry:
    """An investment project of a new street, unless said otherwise."""
    values = values or {"name": "智能终端产业园", "tier": "provincial", "investment": 9_000_000_000}
    given = EntryInput(organization or street(), values, opened_on)
    return add_entry(register=of or register(), entry=given, by=SEED)


def target(district: Organization, name: str) -> Entry:
    """An annual target that was agreed in March."""
    agreed = entry(register("annual-targets"), district, date(2018, 3, 1), name=name, owner="区委组织部")
    step_taken(agreed, "agreed", date(2018, 3, 1))
    return agreed


def as_imported(fields: Mapping[str, FieldDefinition], cells: Mapping[str, Any]) -> dict[str, ParsedCell]:
    """The cells of a workbook as an import hands them on: those that do not fit are text."""
    place = InputContext(None, SEED.on)  # type: ignore[arg-type]  # only references need an organisation
    return {code: ParsedCell(store_cell(fields[code], cell, place)) for code, cell in cells.items()}


def correction(of: Entry | None = None) -> Correction:
    """Another amount."""
    return change_entry(entry=of or entry(), values={"investment": 8_000_000_000}, by=SEED).corrections.get()


def step_taken(of: Entry | None = None, step: str = "signed", on: date | None = None) -> StepTaken:
    """A step on a day, with a reply in case it was sent back."""
    found = of or entry()
    needs_papers = any(each.needs_papers for code, each in found.register.definition.steps.items() if code == step)
    words = "见档案" if needs_papers else ""
    return take_step(entry=found, step=step, on=on or SEED.on, words=words, because="已核实", by=SEED)


def entry_move() -> EntryMove:
    """An applicant who has gone to another branch."""
    case = entry(register("joining-the-party"), branch(), name="刘新", born_on="1995-03-04")
    pass_entry(entry=case, to=branch(), on=DAY, by=SEED)
    return case.moves.get()


def step_meeting() -> StepMeeting:
    """A meeting whose minutes are on paper."""
    return StepMeeting.objects.create(held_on=SEED.on, expected=5, present=5)


def deadline(of: Entry | None = None) -> Deadline:
    """The deadline of the step after the first."""
    return Deadline.objects.get(entry=step_taken(of).entry, step="planned")


def log_row(of: Entry | None = None, on: date | None = None, **values: Any) -> LogRow:
    """A month's investment."""
    row = LogInput(on or SEED.on, values or {"planned": 100, "actual": 80})
    return add_log_rows(entry=of or entry(), log="progress", rows=[row], by=SEED)[0]


def keeper_above(member: Person) -> Organization:
    """The street or unit whose lists can name a member."""
    path = Membership.objects.on(SEED.on).placed(SEED.on).get(person=member).org_path
    places = Placement.objects.on(SEED.on).filter(kind__in=(Kind.STREET, Kind.UNIT))
    return next(place.organization for place in places if path.startswith(place.path))


def participation(of: Person | None = None) -> Participation:
    """A morning at a volunteer station."""
    volunteer = of or person()
    station = entry(register("volunteer-stations"), keeper_above(volunteer), name="建中街志愿者服务站")
    values = {"what": "清洁家园", "begins": "9:00", "ends": "11:30", "volunteers": 10, "served": 50}
    row = LogInput(SEED.on, {**values, "members": [str(volunteer.pk)]})
    add_log_rows(entry=station, log="activities", rows=[row], by=SEED)
    return volunteer.participations.get()


def certificate() -> Certificate:
    """Two and a half hours."""
    volunteer = participation().person
    return issue_certificate(person=volunteer, register=register("volunteer-stations"), by=SEED)


def rollover() -> Rollover:
    """The investment projects begin afresh after their year."""
    restart_register(code=register().code, year=SEED.on.year, by=SEED)
    return Rollover.objects.get()


def turn() -> Turn:
    """The next step of an entry."""
    return Turn.objects.get(entry=step_taken().entry, kind="step")


def stored_outlook() -> StoredOutlook:
    """The light of a new entry."""
    return entry().stored_outlooks.get()


def admission_plan() -> AdmissionPlan:
    """The plan of a street."""
    return AdmissionPlan.objects.create(register_code="joining-the-party", organization=street(), year=2018, number=12)


def uncertain_match(of: Entry | None = None, other: Person | None = None) -> UncertainMatch:
    """A member who may be the person of an entry."""
    return UncertainMatch.objects.create(entry=of or entry(), person=other or person(), has_same_number=False)


def layout() -> Layout:
    """The workbook of a street."""
    look = {"sheet": "汇总", "above": ["二七区重大项目台账"], "columns": [["项目名称", "name"]]}
    return Layout.objects.create(register_code="investment-projects", organization=street(), kept_at=SEED.at, **look)


def word_file(text: str = "{{台账.编号}}") -> bytes:
    """A Word file of one line."""
    return write_form_file([("left", text)])


def word_form(code: str, office: Organization) -> Template:
    """A Word form that shows the number of an entry."""
    form = WordForm("证明", word_file(), {"台账.编号": PlaceholderSource(ENTRY, "", "number")})
    return publish_word_form(code=code, office=office, form=form, by=SEED)
