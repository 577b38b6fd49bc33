"""A person keeps one account, and no merge passes a role to another account or joins roles that exclude each other."""

from dataclasses import replace

import pytest

from taizhang.domain.access import policy
from taizhang.domain.access.actions.accounts import reopen_account
from taizhang.domain.access.actions.recoveries import open_account_with_code
from taizhang.domain.access.actions.staffing import add_staff_member, open_accounts_of_holders
from taizhang.domain.access.models import Account
from taizhang.domain.access.roles import Role
from taizhang.domain.cases.actions.cases import answer_case
from taizhang.domain.cases.models import Case
from taizhang.domain.orgs.actions.merges import preview_merge
from taizhang.domain.orgs.actions.people import PersonEntry, register_person, tell_people_apart, update_person
from taizhang.domain.orgs.models import Person
from taizhang.domain.records.actions.reviews import approve_records
from taizhang.domain.reports.actions.reports import approve_report, draft_report
from tests.domain.orgs.merges.merging import list_discrepancies, merge, undo, withdraw
from tests.domain.refusals import refused
from tests.support.factories import access, cases, orgs, reports
from tests.support.factories.orgs import SEED
from tests.support.scenarios.district import gathering

pytestmark = [pytest.mark.django_db, pytest.mark.slow]


@pytest.fixture
def first_user(town) -> Account:
    """Somebody of the district's office who was named at the set-up, and so has no membership and no number."""
    account = access.account(register_person(entry=PersonEntry("邓秀英"), by=SEED))
    access.grant(account, Role.DISTRICT_OFFICE, town.district)
    return account


@pytest.fixture
def listed(town) -> Person:
    """The same person, as the roster has her."""
    return orgs.person(town.unit_branch, name="邓秀英", id_number=orgs.id_number(77))


def list_roles(account: Account) -> tuple[Role, ...]:
    return policy.roles(Account.objects.get(pk=account.pk), SEED.on)


def test_the_second_account_is_closed_and_its_role_does_not_pass_to_the_first(town, first_user, listed):
    second = access.account(listed)
    access.grant(second, Role.SECRETARY, town.unit_branch)
    complaint = cases.case(listed)
    done = merge(listed, first_user.person)
    assert (list_roles(first_user), list_roles(second)) == ((Role.DISTRICT_OFFICE,), ())
    assert list_discrepancies() == []

    # A complaint stays with its account, which is closed for good.
    assert not Case.objects.filed_by(first_user.person_id).exists()
    with refused("cases.own"):
        answer_case(case=complaint, words="已处理", by=replace(SEED, person_id=first_user.person_id))
    with refused("people.merged"):
        access.grant(second, Role.LEADER, town.district)
    with refused("people.merged"):
        reopen_account(account=second, by=SEED)
    undo(done)
    assert (list_roles(second), list_discrepancies()) == ((Role.SECRETARY,), [])


def test_nobody_confirms_after_a_merge_what_they_entered_with_the_other_account(town, first_user, listed):
    record = gathering(town, by=access.account(listed))
    author = replace(reports.hand(), person_id=listed.pk)
    report = draft_report(kind="monthly-report", office=town.street, period=reports.MAY, by=author)
    merge(listed, first_user.person)
    with refused("reviews.own"):
        approve_records(submission_ids=[record.submission_id], by=access.actor(first_user))
    with refused("reports.own-hand"):
        approve_report(report=report, by=access.actor(first_user))


def test_the_preview_says_that_somebody_has_confirmed_her_own_record(town, first_user, listed):
    record = gathering(town, by=access.account(listed))
    approve_records(submission_ids=[record.submission_id], by=access.actor(first_user))
    assert any("自己提交" in conflict for conflict in preview_merge(listed, first_user.person, SEED).conflicts)


def test_the_only_account_moves_with_its_roles_and_stays_once_it_has_acted(town, first_user, listed):
    done = merge(first_user.person, listed)
    assert (Account.objects.get(person=listed), list_roles(first_user)) == (first_user, (Role.DISTRICT_OFFICE,))

    by = access.actor(Account.objects.get(pk=first_user.pk))
    update_person(person=town.member.person, changes={"name": "何新"}, because="错字", by=by)
    with refused("undo.built-on"):
        undo(done)


def test_an_administrator_is_not_merged_with_another_role_and_keeps_the_account(town):
    administrator = town.audit_admin.person
    namesake = orgs.person(town.first, name=administrator.name)
    account = access.account(namesake)
    with refused("access.merge-administrator"):
        merge(administrator, namesake)
    with refused("access.merge-administrator"):
        withdraw(administrator)
    access.grant(account, Role.RECORDER, town.first)
    for pair in ((administrator, namesake), (namesake, administrator), (administrator, town.system_admin.person)):
        with refused("access.roles-exclude"):
            merge(*pair)


def test_an_account_does_not_take_over_somebody_of_another_name_or_close_itself(town, first_user, listed):
    with refused("access.merge-names"):
        merge(orgs.person(town.first), first_user.person)
    access.account(listed)
    with refused("access.own-account"):
        merge(first_user.person, listed, by=access.actor(first_user))


def test_a_withdrawal_closes_an_unused_account_and_is_refused_for_one_that_has_acted(town, first_user):
    unused = access.account(orgs.person(town.second))
    withdraw(unused.person)
    assert not Account.objects.get(pk=unused.pk).is_active
    gathering(town, by=first_user)
    with refused("people.has-facts"):
        withdraw(first_user.person)


def test_a_post_brings_no_second_account_until_the_namesakes_are_told_apart(town, first_user, listed):
    post = add_staff_member(person=listed, organization=town.street, by=SEED)
    assert not Account.objects.filter(person=listed).exists()
    with refused("access.likely-second-account"):
        open_accounts_of_holders(posts=[post], by=SEED)
    with refused("access.likely-second-account"):
        open_account_with_code(holder=listed, username="dengxiuying2", by=SEED)
    tell_people_apart(person=listed, others=[first_user.person], by=SEED)
    assert [account.person for account in open_accounts_of_holders(posts=[post], by=SEED)] == [listed]
