"""Form, API description, action and column keep to the one limit that an input declares."""

import sys
from annotationlib import Format, get_annotations
from collections.abc import Callable
from dataclasses import dataclass, is_dataclass
from datetime import date
from functools import partial

import pytest
from django import forms
from django.apps import apps
from django.urls import reverse

from taizhang.core.inputs import Input, Lines, Text, list_inputs
from taizhang.core.reasons import REGISTER_REASON
from taizhang.domain.assignments.models import Assignment
from taizhang.domain.assignments.rules import AssignmentEntry
from taizhang.domain.inspections.models import ObservationTour, TourStop
from taizhang.domain.inspections.tours.actions import plan_tour, record_stop
from taizhang.domain.inspections.tours.entries import StopEntry, TourEntry
from taizhang.domain.orgs.actions.groups import create_group
from taizhang.domain.orgs.actions.organizations import OrganizationEntry, create_organization, update_description
from taizhang.domain.orgs.actions.people import PersonEntry, register_person
from taizhang.domain.orgs.actions.posts import close_office, open_office
from taizhang.domain.orgs.inputs import (
    CODE,
    FULL_NAME,
    GROUP_NAME,
    OFFICE_NAME,
    SHORT_NAME,
    OrganizationDetails,
    PersonDetails,
)
from taizhang.domain.orgs.kinds import Category, Kind
from taizhang.domain.orgs.models import Group, Office, Organization, Person, Placement
from taizhang.domain.records.entries.entry import REASON_FOR_ABSENCE, BallotEntry, DecisionEntry, RecordEntry
from taizhang.domain.records.models import Activity, Attendance, Ballot, Decision, GatheringPlan, MonthTheme
from taizhang.domain.records.month_themes import ThemeEntry
from taizhang.domain.records.planning import PlanEntry
from taizhang.domain.registers.actions.steps.steps import NOTE
from taizhang.domain.registers.models import LogRow, StepMeeting, StepTaken
from taizhang.domain.registers.steps.meetings.facts import MeetingCount
from taizhang.domain.reports.actions.month_themes import set_month_theme
from taizhang.kernel.errors import Refused
from taizhang.kernel.periods import Period
from taizhang.web.api.openapi import describe_api
from taizhang.web.orgs.forms import DescriptionForm, FoundingForm, GroupForm, OfficeForm
from taizhang.web.orgs.people.forms import ItemsForm
from taizhang.web.records.calendar.plan_form import PlanForm
from taizhang.web.records.forms import BallotForm, DecisionForm, FactsForm
from taizhang.web.reports.forms import ThemeForm
from taizhang.web.tours.forms import StopForm, TourForm
from tests.support.factories.records import gathering_plan
from tests.support.scenarios.district import actor, browser_of, gathering
from tests.web.api.programs import new, problem, program_of

pytestmark = pytest.mark.slow
DAY = date(2018, 5, 16)
VOTERS = 9  # of the cast's first branch
RECORD = {"organization": "HJ1", "institutions": ["L05"], "title": "学习", "held_on": DAY.isoformat()}
WIDE_LIMITS = (300, 200_000)  # of the API's types `Word` and `Prose`
PARSED = {"credit_code"}  # the length follows from the format
WIDE_ON_PURPOSE = {
    *("DecisionSent.text", "BallotSent.question", "RecordSent.minutes", "RecordSent.topics"),  # declared so
    *("DecisionChange.text", "BallotChange.question", "RecordChangeSent.minutes", "RecordChangeSent.topics"),
    *("QuestionChange.options", "GatheringPlanSent.agenda", "GatheringPlanChange.agenda"),
    *("ActivityCorrectionSent.minutes", "ActivityCorrectionSent.topics", "LetterSent.copies_to"),
    *("LogRowCorrection.because", "QuestionSent.options", "FormPublicationSent.basis"),
    "PointSent.id",  # looked up
    "VetoSent.period",  # parsed
    *("CourseSent.organization", "ExamSent.organization", "MemberLeftOut.ground", "ExamSheetSent.answers"),  # read
    *("SeenSent.item", "DeductionSent.clause", "BonusSent.rule", "DraftSent.kind", "DraftSent.period"),  # looked up
    *("PersonSent.id_number", "PersonSent.phone", "AmendmentSent.id_number", "AmendmentSent.phone"),  # parsed
}


def decision(cast, **values):
    return gathering(cast, decisions=(DecisionEntry(**values),))


def ballot(cast, **values):
    return gathering(cast, ballots=(BallotEntry(yes=VOTERS, **values),))


def plan(cast, **values):
    return gathering_plan(cast.first, **values)


def theme(cast, **values):
    entry = ThemeEntry(**values)
    return set_month_theme(
        office=cast.street, month=Period.parse("2018-M06"), entry=entry, by=actor(cast.street_officer)
    )


def person(cast, **values):
    return register_person(entry=PersonEntry(**{"name": "何新", **values}), by=actor(cast.secretary))


def description(cast, **values):
    return update_description(organization=cast.first, facts=values, by=actor(cast.secretary))


def organization(cast, **values):
    values = {"code": "HJ3", "name": "第三支部", "short_name": "三支部", **values}
    parent = Placement.objects.on(DAY).get(organization=cast.first).parent
    entry = OrganizationEntry(**values, kind=Kind.BRANCH, category=Category.COMMUNITY, founded_on=DAY, parent=parent)
    return create_organization(entry=entry, by=actor(cast.street_officer))


def group(cast, **values):
    return create_group(organization=cast.first, starts_on=DAY, **values, by=actor(cast.secretary))


def office(cast, **values):
    by = actor(cast.district_officer)
    for former in Office.objects.filter(organization=cast.street, ends_on=None):
        close_office(office=former, on=DAY, by=by)
    return open_office(organization=cast.street, starts_on=DAY, **values, by=by)


def tour(cast, participants="各街道书记"):
    entry = TourEntry(held_on=DAY, participants=participants, route=[cast.community.pk])
    return plan_tour(office=cast.district, host=cast.street, entry=entry, by=actor(cast.district_officer))


def stop(cast, **values):
    entry = StopEntry(**{"seen": "党员分片联户", **values})
    return record_stop(stop=tour(cast).stops.get(), entry=entry, by=actor(cast.district_officer))


def absence(cast, reason):
    return gathering(cast, absences={cast.member.person_id: ("leave", reason)})


@dataclass(frozen=True)
class Use:
    """Where an input is typed, sent, checked and stored; None where there is no such place."""

    name: str
    declared: Text
    form: Callable[..., forms.Form] | None
    body: str | None
    act: Callable | None
    model: type

    def __str__(self):
        return f"{self.model.__name__}.{self.name}"


ENTRIES = {
    RecordEntry: (FactsForm, "RecordSent", gathering, Activity),
    DecisionEntry: (DecisionForm, "DecisionSent", decision, Decision),
    BallotEntry: (BallotForm, "BallotSent", ballot, Ballot),
    PlanEntry: (PlanForm, "GatheringPlanSent", plan, GatheringPlan),
    ThemeEntry: (ThemeForm, None, theme, MonthTheme),
    PersonDetails: (ItemsForm, "PersonSent", person, Person),
    OrganizationDetails: (DescriptionForm, None, description, Organization),
    TourEntry: (partial(TourForm, None, ()), None, tour, ObservationTour),
    StopEntry: (StopForm, None, stop, TourStop),
    MeetingCount: (None, None, None, StepMeeting),
    AssignmentEntry: (None, None, None, Assignment),
}
USES = [
    *(
        Use(name, declared, *places)
        for entry, places in ENTRIES.items()
        for name, declared in list_inputs(entry).items()
        if isinstance(declared, Text)
    ),
    Use("code", CODE, FoundingForm, "FoundingSent", organization, Organization),
    Use("name", FULL_NAME, FoundingForm, "FoundingSent", organization, Placement),
    Use("short_name", SHORT_NAME, FoundingForm, "FoundingSent", organization, Placement),
    Use("name", GROUP_NAME, GroupForm, "GroupSent", group, Group),
    Use("name", OFFICE_NAME, OfficeForm, "OfficeSent", office, Office),
    Use("reason", REASON_FOR_ABSENCE, None, "AbsenceSent", absence, Attendance),
    Use("note", NOTE, None, "StepSent", None, StepTaken),
]


def describe(body: str, name: str) -> dict:
    """The description of a text in a body; of a list, that of its items."""
    schema = describe_api()["components"]["schemas"][body]["properties"][name]
    return schema.get("items", schema)


def find_entries(layer: str) -> set[type]:
    """The entries of a layer that declare inputs."""
    reverse("home")  # loads every page, and so every entry
    modules = [module for name, module in sys.modules.items() if name.startswith("taizhang.")]
    classes = {
        one for module in modules for one in vars(module).values() if isinstance(one, type) and is_dataclass(one)
    }
    return {
        one
        for one in classes
        for hint in get_annotations(one, format=Format.FORWARDREF).values()
        if any(isinstance(item, Input) for item in getattr(hint, "__metadata__", ()))
        and one.__module__.startswith(f"taizhang.{layer}.")
    }


def test_every_entry_of_the_domain_that_declares_inputs_is_tested_here():
    assert find_entries("domain") == set(ENTRIES)


def test_the_texts_of_modules_have_columns_as_long_as_they_are_declared():
    declared = {}
    stored = {}
    for entry in find_entries("modules"):
        models = apps.get_containing_app_config(entry.__module__).get_models()
        columns = [getattr(column, "base_field", column) for model in models for column in model._meta.concrete_fields]
        for name, text in list_inputs(entry).items():
            limits = {column.max_length for column in columns if column.name == name and column.max_length}
            if isinstance(text, Text) and limits:
                declared[entry, name] = text.max_length
                stored[entry, name] = text.max_length if text.max_length in limits else limits
    assert len(declared) > 10
    assert stored == declared


def test_form_description_and_column_have_the_declared_limit():
    for use in USES:
        limit = use.declared.max_length
        column = use.model._meta.get_field(use.name)
        column = getattr(column, "base_field", column)
        assert column.max_length == (None if column.get_internal_type() == "TextField" else limit), use
        if use.body:
            described = describe(use.body, use.name)
            assert max(map(len, described["enum"])) <= limit if "enum" in described else described["maxLength"] == limit
        if use.form and not isinstance(use.declared, Lines):  # the action checks each line
            field = getattr(use.form, "base_fields", {}).get(use.name) or use.form().fields[use.name]
            if isinstance(field, forms.ChoiceField):
                assert max(len(value) for value, _label in field.choices) <= limit
            else:
                assert field.max_length == limit, use


@pytest.mark.parametrize("use", [use for use in USES if use.act and use.name not in PARSED], ids=str)
def test_the_action_stores_a_text_up_to_the_limit_and_refuses_a_longer_one(cast, use):
    text = ("a" if use.name == "code" else "长") * use.declared.max_length
    longest = text
    longer = text + text[0]
    if isinstance(use.declared, Lines):
        longest = [longest]
        longer = [longer]
    with pytest.raises(Refused, match=str(use.declared.max_length)):
        use.act(cast, **{use.name: longer})
    use.act(cast, **{use.name: longest})
    assert use.name == "address" or use.model.objects.filter(**{use.name: longest}).exists()  # an address is sealed


def test_no_other_text_is_described_by_the_wide_limit_of_its_type():
    wide = {
        f"{body}.{name}"
        for body, schema in describe_api()["components"]["schemas"].items()
        for name in schema.get("properties", ())
        if describe(body, name).get("maxLength") in WIDE_LIMITS
    }
    assert wide == WIDE_ON_PURPOSE


def test_notes_and_reasons_of_registers_have_one_limit():
    assert describe("StepSent", "note")["maxLength"] == NOTE.max_length
    assert describe("LogRowCorrection", "because")["maxLength"] == REGISTER_REASON.max_length
    assert LogRow._meta.get_field("reason").max_length == REGISTER_REASON.max_length


def test_a_program_gets_the_codes_it_knows_and_is_told_the_true_limit(cast):
    program = program_of(cast.secretary)
    longer, far_longer = (program.post("activities", {"id": new(), **RECORD, "lecturer": "长" * n}) for n in (61, 301))
    assert problem(longer) == (422, "records.text") and "up to 60" in longer.json()["detail"]
    assert problem(far_longer) == (422, "api.shape")
    assert far_longer.json()["errors"] == [
        {"field": "body.lecturer", "code": "string_too_long", "detail": "You can save up to 60 characters."}
    ]

    # The page names the input.
    answer = browser_of(cast.secretary).post(
        "/records/new/?organization=HJ1", {**RECORD, "id": new(), "topics": "学习\n" * 51}
    )
    assert (answer.status_code, 'id="id_topics-wrong"' in answer.text) == (422, True)
