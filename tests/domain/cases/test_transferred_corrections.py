"""A member's request for a correction is with an office that can make it."""

import pytest

from taizhang.core.actor import Actor
from taizhang.domain.cases.actions.cases import answer_case, reopen_case
from taizhang.domain.cases.kinds import CaseKind
from taizhang.domain.cases.models import Case
from taizhang.domain.orgs.actions.memberships import transfer_member
from taizhang.domain.orgs.actions.merges import undo_merge
from tests.domain.orgs.merges.merging import merge
from tests.support.factories import cases, orgs

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
BY = orgs.SEED.later(cases.LATER)


@pytest.fixture
def correction() -> Case:
    return cases.case(orgs.person(orgs.branch(orgs.street())), CaseKind.CORRECTION, item="name", value="王师父")


def move_under(office, case: Case) -> Case:
    transfer_member(person=case.person, to=orgs.branch(office), on=BY.on, because="迁居", by=BY)
    return Case.objects.get(pk=case.pk)


def test_it_stays_after_a_transfer_within_its_office_and_keeps_its_last_day_in_another(correction):
    assert move_under(correction.office, correction).steps.count() == 1
    street = orgs.street()
    complaint = cases.case(correction.person)
    moved = move_under(street, correction)
    assert (moved.office, moved.due_on) == (street, correction.due_on)
    assert Case.objects.get(pk=complaint.pk).office == complaint.office != street

    # It follows a merge of two records at once, and returns when that is undone.
    other = orgs.street()
    done = merge(correction.person, orgs.person(orgs.branch(other), name=correction.person.name), by=BY)
    assert Case.objects.get(pk=correction.pk).office == other
    undo_merge(merge=done, by=BY)
    assert Case.objects.get(pk=correction.pk).office == street


def test_an_answered_one_goes_to_the_new_office_only_when_it_is_reopened(correction):
    answer_case(case=correction, words="已核对", by=BY)
    street = orgs.street()
    assert move_under(street, correction).office == correction.office
    member = Actor(correction.person.name, cases.LATER, correction.person_id)
    assert reopen_case(case=correction, words="仍未更正", by=member).office == street
