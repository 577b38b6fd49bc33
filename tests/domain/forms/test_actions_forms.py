"""Designing a form: its ground and end, what is known filled by itself, and what another form asks refused."""

from datetime import timedelta

import pytest

from taizhang.domain.forms.actions import discard_form, register_form, withdraw_form
from taizhang.domain.forms.fields import normalize_label
from taizhang.domain.forms.models import CollectionForm, Stage
from taizhang.domain.forms.rules import QuestionEntry
from taizhang.domain.orgs.kinds import Kind
from taizhang.domain.switches.definitions import Switch
from tests.domain.refusals import refused
from tests.support.factories import burden, orgs, policies
from tests.support.factories.burden import BY, DAY

pytestmark = [pytest.mark.django_db, pytest.mark.slow]


def ask(*labels: str) -> tuple[QuestionEntry, ...]:
    return tuple(QuestionEntry(label=label, type="text") for label in labels)


def test_labels_that_ask_the_same_are_recognised():
    for one, other in (
        ("党员人数", "党员总数"),
        ("党员人数", "本支部现有党员数（人）"),
        ("党员人数", "党员数(单位：人)"),
        ("党小组数", "Number of groups"),
        ("联系电话", "联系方式（手机）"),
        ("困难党员人数", "困难党员数量"),
        ("书记姓名", "党组织书记"),
        ("ＡＢ班次", "ab 班次"),
        ("党员教育经费", "年度党员教育经费（元）"),
    ):
        assert normalize_label(one) == normalize_label(other)


def test_labels_that_ask_something_else_are_not_taken_for_the_same():
    for one, other in (
        ("党员人数", "困难党员人数"),
        ("正式党员数", "预备党员数"),
        ("党员", "党员名单"),
        ("数", "总数"),
        ("党员人数", "党员人数（女）"),
        ("党员数（35岁以下）", "党员数（女）"),
        ("困难党员人数", "困难党员人数【低保】"),
    ):
        assert normalize_label(one) != normalize_label(other)


def test_a_form_goes_from_draft_to_register_to_its_end_and_only_a_live_one_is_in_the_way():
    draft = burden.drafted(title="草稿")
    expired = burden.collection_form(title="到期", expires_on=DAY + timedelta(days=1))
    assert expired.stage(expired.expires_on) is Stage.LIVE
    with refused("burden.duplicate"):
        register_form(form=draft, by=BY)

    later = BY.later(BY.at + timedelta(days=2))
    withdrawn = withdraw_form(form=burden.collection_form(later, title="撤回"), because="并入年报", by=later)
    live = burden.collection_form(later, title="在用")
    made = {Stage.DRAFT: draft, Stage.LIVE: live, Stage.EXPIRED: expired, Stage.WITHDRAWN: withdrawn}
    for stage, form in made.items():
        assert list(CollectionForm.objects.at_stage(stage, later.on)) == [form]
        assert form.stage(later.on) is stage


def test_a_form_without_ground_end_audience_or_sense_is_refused_and_nothing_is_kept():
    orgs.district()
    for changes, code in (
        ({"document": " "}, "burden.ground"),
        ({"clause": ""}, "burden.ground"),
        ({"title": ""}, "burden.text"),
        ({"title": "表" * 121}, "burden.text"),
        ({"kinds": ()}, "burden.audience"),
        ({"kinds": (Kind.DISTRICT,)}, "burden.audience"),
        ({"categories": ()}, "burden.categories"),
        ({"categories": ("Z",)}, "burden.categories"),
        ({"expires_on": DAY}, "burden.expiry"),
        ({"expires_on": DAY + timedelta(days=367)}, "burden.expiry"),
        ({"questions": ()}, "burden.fields"),
        ({"questions": ask(*(f"事项{number}" for number in range(31)))}, "burden.fields"),
        ({"questions": ask("困难党员人数", "困难党员数")}, "burden.twice"),
        ({"questions": ask("在册党员数", "党员队伍规模")}, "burden.twice"),
        ({"questions": ask("")}, "burden.field"),
        ({"questions": (QuestionEntry(label="类别", type="choice", choices=("甲",)),)}, "burden.choices"),
        ({"questions": (QuestionEntry(label="类别", type="choice", choices=("甲", "乙" * 61)),)}, "burden.choices"),
        ({"questions": ask("党员身份证号")}, "burden.personal"),
        ({"questions": ask("到岗定位截图")}, "burden.personal"),
        ({"questions": (QuestionEntry(label="甲", source="moon"),)}, "burden.source"),
    ):
        with refused(code):
            burden.drafted(**changes)
        assert not CollectionForm.objects.exists()


def test_a_field_that_the_system_knows_is_filled_by_itself_whatever_its_designer_typed():
    form = burden.drafted(questions=ask("本支部现有党员数", "支部书记姓名", "困难党员人数", "党员数（女）"))
    assert list(form.questions.values_list("label", "source")) == [
        ("本支部现有党员数", "members"),
        ("支部书记姓名", "secretary"),
        ("困难党员人数", ""),
        ("党员数（女）", ""),  # narrower than what is known
    ]

    # A label that names a period is filled only in a form of that period, and unseen signs are dropped.
    for frequency, source in (("month", "gatherings"), ("quarter", "")):
        question = burden.drafted(frequency=frequency, questions=ask("本月活动次数")).questions.get()
        assert question.source == source
    assert burden.drafted(questions=ask("困难\u202e党员人数")).questions.get().label == "困难党员人数"


def test_a_field_that_another_live_form_asks_of_the_same_is_refused_naming_it():
    burden.collection_form(title="摸底表", categories=("A",), questions=ask("困难党员人数"))
    with refused("burden.duplicate") as found:
        burden.drafted(title="慰问表", questions=ask("困难党员数量", "慰问金"))
    assert "摸底表" in str(found.value)
    assert "困难党员人数" in str(found.value)
    assert CollectionForm.objects.count() == 1

    # The same may be asked of others.
    assert burden.collection_form(title="乙", categories=("D",), questions=ask("困难党员人数")).registered_at


def test_forms_are_not_issued_below_the_county_unless_a_document_switched_it_on():
    street = orgs.street()
    with refused("burden.below-county"):
        burden.drafted(owner=street)
    policies.legal_basis(Switch.STREET_FORMS)
    assert burden.collection_form(owner=street).registered_at
    with refused("burden.below-county"):
        burden.drafted(owner=orgs.branch())


def test_a_draft_is_thrown_away_but_a_registered_form_is_not():
    form = burden.drafted()
    registered = register_form(form=form, by=BY)
    with refused("burden.stage"):
        discard_form(form=form, by=BY)
    other = burden.drafted(title="乙", questions=ask("丁"))
    discard_form(form=other, by=BY)
    assert CollectionForm.objects.get() == registered


def test_a_form_that_expired_as_a_draft_is_not_registered():
    form = burden.drafted(expires_on=DAY + timedelta(days=3))
    with refused("burden.expiry"):
        register_form(form=form, by=BY.later(BY.at + timedelta(days=4)))
