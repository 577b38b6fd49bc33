"""An office is asked about the uncertain matches that are unsettled and of which it reaches every side."""

import pytest
from django.urls import reverse

from taizhang.domain.orgs.actions.people import tell_people_apart
from taizhang.web.procedures.admission.matches import find_open_matches, list_matches
from tests.support.factories.orgs import NOW, SEED
from tests.support.factories.registers import uncertain_match
from tests.support.scenarios.district import browser_of
from tests.web.registers.lookup_helpers import name_all, publish_wells, request_of, store_entry

pytestmark = [pytest.mark.django_db, pytest.mark.slow]


def list_open(account) -> set[str]:
    return name_all(match.entry for match in find_open_matches(request_of(account)))


def test_a_match_is_settled_when_its_own_two_people_are_told_apart_or_merged_or_its_entry_is_removed(town):
    wells = publish_wells()
    applicant, other, stranger = (account.person for account in (town.member, town.recorder, town.secretary))
    uncertain_match(store_entry(wells, town.first, "unsettled", person=applicant), other)
    uncertain_match(store_entry(wells, town.first, "told apart", person=applicant), stranger)
    uncertain_match(store_entry(wells, town.first, "merged", person=applicant), applicant)
    uncertain_match(store_entry(wells, town.first, "removed", person=applicant, removed_at=NOW), other)
    uncertain_match(store_entry(wells, town.first, "without a person"), other)
    tell_people_apart(person=applicant, others=[stranger], by=SEED)
    tell_people_apart(person=stranger, others=[other], by=SEED)
    assert list_open(town.district_officer) == {"unsettled"}


def test_an_office_settles_a_match_of_a_register_only_if_it_reaches_the_entry_and_both_people(town):
    wells, cisterns = publish_wells(), publish_wells("cisterns")
    applicant, other, outsider = (account.person for account in (town.member, town.other_secretary, town.leader))
    reached = uncertain_match(store_entry(wells, town.first, "reached", person=applicant), other)
    uncertain_match(store_entry(cisterns, town.first, "of another register", person=applicant), other)
    uncertain_match(store_entry(wells, town.first, "other person outside", person=applicant), outsider)
    uncertain_match(store_entry(wells, town.first, "own person outside", person=outsider), other)
    foreign = uncertain_match(store_entry(wells, town.unit, "entry outside", person=applicant), other)
    assert list_open(town.street_officer) == {"reached", "of another register"}
    assert list(list_matches(request_of(town.street_officer), "wells")) == [reached.pk]
    street = browser_of(town.street_officer)
    answers = [
        street.post(reverse("procedures:match", args=[match.pk]), {"answer": "different"})
        for match in (foreign, reached)
    ]
    assert [answer.status_code for answer in answers] == [404, 303]
