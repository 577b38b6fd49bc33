"""Build the page on which a gathering is recorded, blank or from a draft or record."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date
from decimal import Decimal
from typing import Any
from uuid import UUID

from django.conf import settings
from django.contrib.postgres.expressions import ArraySubquery
from django.db.models import Q, QuerySet, Subquery
from django.db.models.functions import JSONObject
from django.utils.functional import cached_property
from django.utils.translation import gettext, override

from taizhang.core.cache import cached
from taizhang.core.language import in_words
from taizhang.core.statements import prepare, prepare_all
from taizhang.domain.duties.models import Duty, met
from taizhang.domain.duties.packfile.definitions import InstitutionRule
from taizhang.domain.duties.packfile.pack import PackFile
from taizhang.domain.duties.packs import find_pack
from taizhang.domain.duties.queries import find_open_duties
from taizhang.domain.leaves.models import Leave
from taizhang.domain.orgs.models import Membership, Organization, Person, Placement
from taizhang.domain.orgs.names import placement
from taizhang.domain.records.actions.completion import is_completable
from taizhang.domain.records.actions.drafts import (
    find_checked_in,
)
from taizhang.domain.records.attendance import (
    ROSTER_TABLES,
    TALK,
    RecordRequirements,
    Roll,
    Rosters,
    is_committee_meeting,
    load_full_roll,
    load_roll,
)
from taizhang.domain.records.context import takes_precedence
from taizhang.domain.records.corrections import Correction
from taizhang.domain.records.differences import BLANKS, load
from taizhang.domain.records.entry import REASON_FOR_ABSENCE, Headcount, RecordEntry, Shares, check_quorums, find_shares
from taizhang.domain.records.models import STANDING_STATES, Activity, Draft, Evidence
from taizhang.domain.records.plan import Preview, preview_entry
from taizhang.domain.records.queries import RECORDED_STATES, find_duplicates, select_usual_chair
from taizhang.domain.records.study import count_hours
from taizhang.domain.records.submitted_roll import SubmittedRoll
from taizhang.domain.switches.definitions import Switch
from taizhang.domain.switches.queries import is_on
from taizhang.kernel.errors import Refused
from taizhang.kernel.workflow import State
from taizhang.web.records import labels
from taizhang.web.records.attendance import AttendanceRows, NameList, find_submitted_roll, name_lists
from taizhang.web.records.calendar.plans import find_named_plan, list_planned_values
from taizhang.web.records.forms import FormData, parse_identifiers
from taizhang.web.records.part_inputs import Part
from taizhang.web.records.parts import PARTS
from taizhang.web.records.returns import describe_return
from taizhang.web.ui.pages import PageRequest

# The parts that the form asks for if a requirement demands this evidence. "topic" is 课题、主讲人.
PARTS_OF_EVIDENCE = {"topic": ("lecturer", "times"), "votes": ("ballots",), "decisions": ("decisions",)}
HEADCOUNT_KEY = "counted-"
FORM = "records/form.html"


@dataclass(frozen=True, slots=True)
class Card:
    """One institution to choose."""

    rule: InstitutionRule
    name: str
    duty: Duty | None  # the first one owed and not done, if any
    done: Duty | None  # that of these days, when it is done or handed in
    chosen: bool
    first: bool  # recorded all the time, or due soon: in sight from the beginning

    @property
    def code(self) -> str:
        """The code of its institution."""
        return self.rule.code

    @property
    def needs(self) -> list[str]:
        """The codes of the parts that the form asks for only because of this institution."""
        required = (evidence.code for evidence in self.rule.evidence if evidence.required)
        parts = [part for code in required for part in PARTS_OF_EVIDENCE.get(code, ())]
        return [*parts, "guests"] if self.rule.asks == TALK else parts


def build_cards(
    pack: PackFile | None, place: Placement, duties: Sequence[Duty], chosen: Sequence[str], request: PageRequest
) -> list[Card]:
    """List the institutions that an organisation of this level and category may record, in pack order.

    `duties` are those open today, with `with_progress()` of today.
    """
    if pack is None:
        return []
    standing = _Standing.of(duties, pack.foremost, request.today)
    needed = {*chosen, *standing.to_do}  # A duty can still be met after its requirement was switched off.
    rules = [rule for rule in pack.in_forms if rule.code in needed or rule.is_for(place.level, place.category)]
    return [_card(rule, standing, chosen, request) for rule in rules]


def institution_names(pack: PackFile | None, codes: Iterable[str]) -> list[str]:
    """Return the short names of institutions; codes that the pack does not know stay as they are."""
    names = {rule.code: in_words(rule.short) for rule in pack.institutions} if pack else {}
    return [names.get(code, code) for code in codes]


@dataclass(frozen=True, slots=True)
class _Standing:
    """The state of each institution today: what to do first, what is done for now, what is recorded most."""

    to_do: Mapping[str, Duty]
    done: Mapping[str, Duty]
    everyday: Sequence[str]

    @classmethod
    def of(cls, duties: Sequence[Duty], everyday: Sequence[str], today: date) -> "_Standing":
        """Find for each institution the duty that a gathering today would count for.

        An overdue one is given only if the current one is not done: later gatherings make up for it.
        """
        done = {duty.institution: duty for duty in duties if not is_to_do(duty) and today in duty.span}
        to_do: dict[str, Duty] = {}
        by_day = sorted(filter(is_to_do, duties), key=lambda duty: (duty.grace_until < today, duty.due_on))
        for duty in sorted(by_day, key=lambda duty: not takes_precedence(duty, today)):
            if duty.institution not in done or duty.grace_until >= today:
                to_do.setdefault(duty.institution, duty)
        return cls(to_do, done, everyday)


def is_to_do(duty: Duty) -> bool:
    """Check that a duty with `with_progress()` of a day is neither met nor waived nor submitted."""
    return not (duty.stood or duty.submitted)  # type: ignore[attr-defined]


def _suggest_title(pack: PackFile | None, codes: Iterable[str]) -> str:
    """Name a gathering in the language of the documents that will print its title."""
    with override(settings.LANGUAGE_CODE):
        return gettext(", ").join(institution_names(pack, codes))


def _card(rule: InstitutionRule, standing: _Standing, chosen: Sequence[str], request: PageRequest) -> Card:
    duty = standing.to_do.get(rule.code)
    done = standing.done.get(rule.code)
    return Card(
        rule,
        in_words(rule.short),
        duty,
        done,
        chosen=rule.code in chosen,
        first=rule.code in standing.everyday or (duty is not None and duty.warn_on <= request.today),
    )


@dataclass
class FormChoices:
    """The kinds of gathering that the record form of one organisation offers, and those that are chosen."""

    request: PageRequest
    place: Placement
    id: UUID
    typed: FormData

    @cached_property
    def pack(self) -> PackFile | None:
        """The rules of today: what can be chosen."""
        return find_pack(self.request.today)

    @cached_property
    def duties(self) -> list[Duty]:
        """What a gathering of today may count for, done or not, soonest due first: also what is due only later."""
        return prepare(find_open_duties, self.request.today).filter(organization_id=self.place.organization_id).fetch()

    @property
    def owed(self) -> list[Duty]:
        """Those that are still to do."""
        return [duty for duty in self.duties if is_to_do(duty)]

    @cached_property
    def cards(self) -> list[Card]:
        """The institutions to choose from."""
        return build_cards(self.pack, self.place, self.duties, self.typed.institutions, self.request)

    @property
    def activity_day(self) -> date:
        """The fixed activity day of this month if it has come and its gathering is still owed; else today."""
        return _day(self.pack, self.owed, self.request.today)

    @property
    def suggested_title(self) -> str:
        """The default title: the names of its institutions."""
        return _suggest_title(self.pack, self.typed.institutions)


@dataclass
class StoredParts(FormChoices):
    """What is stored for the form: its files, the record that it revises, and a request to correct that record."""

    revises: Activity | None = None  # as `find_record_to_revise` loads it
    fresh: bool = False  # nothing was ever sent of it
    part: Part | None = None  # the only part of the stored record that the page shows and changes

    @cached_property
    def files(self) -> list[Evidence]:
        """The files saved for it so far."""
        if self.fresh:
            return []
        return prepare(_select_files, self.id, self.place.organization_id).fetch()

    @cached_property
    def corrects(self) -> bool:
        """Whether the form requests a correction: its record is approved, and has nothing to complete."""
        record = self.revises
        return record is not None and record.submission.state == State.APPROVED and not is_completable(record)

    @property
    def only_adds(self) -> bool:
        """Whether the page shows one part in which the record has nothing yet, so that nothing can be overwritten."""
        if self.part is None or self.revises is None:
            return False
        if self.part.code == "files":
            return not self.files
        return all(getattr(self.revises, name, name) in BLANKS for name in self.part.inputs)

    @cached_property
    def correction(self) -> Correction | None:
        """The request that waits or was returned."""
        has_any = getattr(self.revises, "has_corrections", False)
        return Correction.objects.open().filter(activity=self.id).first() if has_any else None

    @cached_property
    def requested(self) -> RecordEntry | None:
        """What that request proposes."""
        return load(RecordEntry, self.correction.entry) if self.correction else None

    @property
    def headcount(self) -> Headcount | None:
        """What the stored record has in place of a roll by name."""
        return Headcount.of(self.revises) if self.revises else None

    @property
    def keeps_headcount(self) -> bool:
        """Whether there is one, and the user has not chosen to enter the roll by name."""
        return self.headcount is not None and not self.typed.text("update_roll")

    @property
    def is_roll_unseen(self) -> bool:
        """Whether the user has chosen that, but sent the form before it had shown the names."""
        return not self.keeps_headcount and self.typed.text("roll_key").startswith(HEADCOUNT_KEY)

    def list_omitted_files(self) -> list[UUID]:
        """List the files that an earlier revision or request has left out; they return only by the user's choice."""
        if self.requested:
            return [file.pk for file in self.files if file.pk not in self.requested.evidence_ids]
        is_settled = self.part is not None or self.corrects or getattr(self.revises, "has_corrections", False)
        return [file.pk for file in self.files if file.activity_id is None] if is_settled else []


@dataclass
class FormPage(StoredParts):
    """The record form of one organisation as filled so far, and what follows from it."""

    _preview: Preview | None = field(default=None, init=False)  # None until `preview` has calculated it
    reason_length = REASON_FOR_ABSENCE.max_length

    @cached_property
    def entry(self) -> RecordEntry | None:
        """The input for the actions; None until the day is valid."""
        self.typed.form.is_valid()
        if "held_on" not in self.typed.form.cleaned_data:
            return None
        dropped = set(self.typed.many("drop"))
        kept = [file.pk for file in self.files if str(file.pk) not in dropped]
        entry = self.typed.entry(self.id, self.place.organization_id, self.suggested_title, kept)
        return self.typed.keep_headcount(entry, self.headcount) if self.headcount and self.keeps_headcount else entry

    @property
    def day(self) -> date:
        """The day it was held; today while none can be read."""
        return self.entry.held_on if self.entry else self.request.today

    @property
    def preview(self) -> Preview | None:
        """What would follow if it were submitted now. It is costly, so `twins` and `roll` only reuse it."""
        if self._preview is None and self.entry:
            recorded_on = self.revises.first_entered_on if self.revises else None
            submitted = {self.id: self.submitted} if self.submitted else {}
            self._preview = preview_entry(self.entry, self.request.by, recorded_on, submitted)
        return self._preview

    @cached_property
    def twins(self) -> Sequence[Activity]:
        """Records of the same day that may be the same gathering: shown before anything is typed."""
        if self._preview is not None:
            return self._preview.twins
        return find_duplicates([self.entry], RECORDED_STATES)[self.id] if self.entry else ()

    @cached_property
    def roll(self) -> Roll:
        """The people expected; before anything is chosen, all members of the organisation."""
        if self._preview is not None and self._preview.roll.lines:
            return self._preview.roll
        if self.submitted and self.entry:
            return self.submitted.choose_roll(self.registered, self.entry, self.pack)
        return self.submitted.roll if self.submitted else self.registered

    @cached_property
    def submitted(self) -> SubmittedRoll | None:
        """The stored roll of the record that is revised."""
        return find_submitted_roll(self.revises) if self.revises else None

    @cached_property
    def registered(self) -> Roll:
        """The people expected by the register as it is now."""
        day = self.day
        if self.pack is None or day < self.pack.valid_from:
            return _roll_of_another_pack(self.place, self.known, day)
        committee = bool(self.known) and is_committee_meeting(self.pack, self.known)
        return _load_shown_roll(self.place.organization_id, day, committee=committee)

    @cached_property
    def asked(self) -> RecordRequirements:
        """What the record says of people, by what is chosen."""
        return RecordRequirements.of(self.pack, self.known)

    @cached_property
    def name_lists(self) -> list[NameList]:
        """The lists of names that are asked for."""
        beyond = bool(self.pack and self.asked.named and is_committee_meeting(self.pack, self.known))  # the committee
        members = load_full_roll(self.place.organization_id, self.day) if beyond else self.roll
        return list(name_lists(self.asked.named, members, self.typed, self.day))

    @property
    def roll_key(self) -> str:
        """Changes when the page must ask for other people."""
        lists = "".join(f"-{code}" for code in self.asked.named)
        return f"{HEADCOUNT_KEY if self.keeps_headcount else ''}{self.seats.key}{'' if self.asked.roll else '-'}{lists}"

    @property
    def least_present(self) -> int:
        """How many of those expected must have come for the gathering to raise no doubt."""
        expected = sum(line.counts for line in self.roll)
        verdicts = check_quorums(self.pack, self.known, 0, expected) if self.pack else []
        return max((verdict.needed for verdict in verdicts), default=1)

    @cached_property
    def seats(self) -> AttendanceRows:
        """The roll with what was tapped."""
        checked_in = find_checked_in(self.id) if not self.fresh and self.check_in_url else frozenset()
        guests = list(self.submitted.guests.items()) if self.submitted else []
        return AttendanceRows(self.roll, self.typed, guests, checked_in)

    @cached_property
    def check_in_url(self) -> str:
        """The URL of the draft's code, by which members check in; empty while that is off."""
        on = bool(self.draft_url) and is_on(Switch.CHECK_IN, on=self.request.today)
        return f"{self.draft_url}check-in/" if on else ""

    @property
    def draft_url(self) -> str:
        """Where the draft is saved; a record that waits or is approved keeps none, it is changed as a whole."""
        stands = self.revises is not None and self.revises.submission.state in STANDING_STATES
        return "" if stands or self.part else f"/records/drafts/{self.id}/"

    def name_of(self, code: str) -> str:
        """Return the short name of an institution."""
        return institution_names(self.pack, [code])[0]

    @property
    def counted_duties(self) -> list[Duty]:
        """The duties that it would count for, without those of the kinds that it does not show."""
        if self.preview is None:
            return []
        return [duty for duty in self.preview.fulfils if not self.preview.unshown_kinds.includes(duty.institution)]

    @property
    def hours(self) -> Decimal | None:
        """The hours of study of each person present; None if it is no study."""
        return count_hours(self.entry) if self.entry and not self.keeps_headcount else None

    @property
    def shares(self) -> Shares:
        """The shares that a vote needs by what the gathering is."""
        return find_shares(self.pack, self.known) if self.pack else Shares()

    @property
    def known(self) -> list[str]:
        """What is chosen, as far as the rules know it."""
        codes = {rule.code for rule in self.pack.institutions} if self.pack else set()
        return [code for code in self.typed.institutions if code in codes]

    def context(self, **more: Any) -> dict[str, Any]:
        """Return the context of the form's templates."""
        context = {"sheet": self, "typed": self.typed, "place": self.place, "words": labels, "on": self.request.today}
        return {**context, "parts": PARTS, **describe_return(self.revises, self.request.today), **more}


def _select_files(key: UUID, organization_id: UUID) -> QuerySet[Evidence]:
    return Evidence.objects.filter(Q(draft_id=key) | Q(activity_id=key), organization_id=organization_id)


@cached(*ROSTER_TABLES)
def _load_shown_roll(organization_id: UUID, day: date, *, committee: bool) -> Roll:
    return Rosters.load([organization_id], day, day).roll(organization_id, day, committee=committee)


def _roll_of_another_pack(place: Placement, codes: Sequence[str], day: date) -> Roll:
    """Return the roll of a day on which other rules applied than today's."""
    try:
        return load_roll(place.organization_id, codes, day)
    except Refused:
        return Roll(())


def suggest_values(place: Placement, wanted: Duty | None, day: date) -> dict[str, list[Any]]:
    """Suggest values for an untouched form of a day; `wanted` is the duty from which the recorder came."""
    (last,) = prepare(_select_defaults, place.organization_id, day).fetch_dicts()
    values: dict[str, list[Any]] = {
        "held_on": [day.isoformat()],
        "place": [last.get("place") or place.organization.meeting_place],
        "chair": [last["chair"] or ""],
        **_suggest_absences(place.organization_id, day, last["leaves"]),
    }
    if wanted is not None:
        values["institutions"] = [wanted.institution] if wanted.standard_id else []
        values["duties"] = [wanted.pk] if not wanted.standard_id or wanted.last_on < day else []
    return values


def _suggest_absences(organization_id: UUID, day: date, leaves: Sequence[Mapping[str, str]]) -> dict[str, list[Any]]:
    """Mark as away those who are expected and have asked for leave for the day."""
    reasons = {UUID(leave["person"]): leave["reason"] for leave in leaves}
    roll = _load_shown_roll(organization_id, day, committee=False) if reasons else Roll(())
    away = [line.person_id for line in roll if line.counts and line.person_id in reasons]
    return {"absent": away, **{f"why-{person}": [reasons[person]] for person in away}}


def _day(pack: PackFile | None, duties: Sequence[Duty], on: date) -> date:
    """Return the fixed activity day if it is this month and not ahead, else today."""
    fixed = {rule.code for rule in pack.institutions if rule.rhythm.on_day} if pack else set()
    days = (duty.due_on for duty in duties if duty.institution in fixed)
    return next((day for day in days if (day.year, day.month) == (on.year, on.month) and day <= on), on)


def _select_defaults(organization_id: UUID, day: date) -> QuerySet[Any, Any]:
    """Select the place of the last gathering, if any, and the `chair` and the `leaves` of a day."""
    last = Activity.objects.filter(organization_id=organization_id).order_by("-held_on", "-id")
    place = Subquery(last.values("place")[:1])
    members = Membership.objects.on(day).filter(organization=organization_id).values("person")
    leaves = Leave.objects.filter(day=day, person__in=members).values(row=JSONObject(person="person", reason="reason"))
    chair = select_usual_chair(organization_id, day)
    organization = Organization.objects.filter(pk=organization_id)
    return organization.values(place=place, chair=chair, leaves=ArraySubquery(leaves))


def blank_form(sheet: FormPage, duty: Duty | None, institution: str = "", held_on: date | None = None) -> FormData:
    """Create a form prefilled with likely values, optionally for one duty and its day, one institution or a plan."""
    plan = find_named_plan(sheet.request, sheet.place)
    day = plan.day if plan else held_on or _day(sheet.pack, [duty] if duty else sheet.owed, sheet.request.today)
    values = suggest_values(sheet.place, duty, day)
    if plan:
        values |= list_planned_values(plan)
    if duty and held_on and duty.starts_on <= held_on:
        values["duties"] = [duty.pk]  # The recorder has just been asked about this duty.
    if sheet.pack and any(rule.code == institution for rule in sheet.pack.institutions):
        values |= {"institutions": [institution], "held_on": [sheet.request.today.isoformat()]}
    return FormData.of(values)


def form_from_draft(person: Person, key: UUID) -> FormData | None:
    """Return what the user typed before, if there is a draft."""
    draft = prepare_all(Draft).filter(person=person.pk, pk=key).fetch_first()
    return FormData.of(draft.body) if draft is not None else None


def find_drafts_here(person: Person, place: Placement) -> list[Draft]:
    """List the user's drafts for an organisation, latest first."""
    drafts = prepare_all(Draft).filter(person=person.pk, organization=place.organization_id)
    return drafts.select_related("organization").limit(50).fetch()


def find_place(activity: Activity, request: PageRequest) -> Placement:
    """Return the current place and organisation of a record."""
    return placement(activity.organization, request.today)


def find_wanted_duty(sheet: FormPage) -> Duty | None:
    """Find the duty a recorder came from, if it is still open."""
    key = next(parse_identifiers([sheet.request.GET.get("duty", "")]), None)
    if key is None:
        return None
    owed = next((duty for duty in sheet.owed if duty.pk == key), None)
    named = Duty.objects.filter(pk=key, organization_id=sheet.place.organization_id).owed()
    return owed or named.filter(~met()).first()
