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
from tests.domain.orgs.merges.merging import list_discrepancies, merge, read_rows, undo, withdraw
from tests.domain.refusals import refused
from tests.support.factories import access, cases, orgs, reports
from tests.support.factories.orgs import SEED
from tests.support.scenarios.district import district, gathering

pytestmark = [pytest.mark.django_db, pytest.mark.slow]


@pytest.fixture
def cast():
    return district()


@pytest.fixture
def first_user(cast) -> Account:
    """Somebody of the district's office who was named at the set-up, and so has no membership and no number."""
    account = access.account(register_person(entry=PersonEntry("邓秀英"), by=SEED))
    access.grant(account, Role.DISTRICT_OFFICE, cast.district)
    return account


@pytest.fixture
def listed(cast) -> Person:
    """The same person, as the roster has her."""
    return orgs.person(cast.unit_branch, name="邓秀英", id_number=orgs.id_number(77))


def list_roles(account: Account) -> tuple[Role, ...]:
    return policy.roles(Account.objects.get(pk=account.pk), SEED.on)


def test_the_only_account_moves_with_its_roles_and_back(first_user, listed):
    before = read_rows()
    done = merge(first_user.person, listed)
    assert (Account.objects.get(person=listed), list_roles(first_user)) == (first_user, (Role.DISTRICT_OFFICE,))
    assert list_discrepancies() == []
    undo(done)
    assert read_rows() == before


def test_the_second_account_is_closed_and_its_role_does_not_pass_to_the_first(cast, first_user, listed):
    second = access.account(listed)
    access.grant(second, Role.SECRETARY, cast.unit_branch)
    done = merge(listed, first_user.person)
    assert (list_roles(first_user), list_roles(second)) == ((Role.DISTRICT_OFFICE,), ())
    assert list_discrepancies() == []
    with refused("people.merged"):
        reopen_account(account=second, by=SEED)
    undo(done)
    assert (list_roles(second), list_discrepancies()) == ((Role.SECRETARY,), [])


def test_nobody_confirms_after_a_merge_what_they_entered_with_the_other_account(cast, first_user, listed):
    second = access.account(listed)
    record = gathering(cast, by=second)
    merge(listed, first_user.person)
    with refused("reviews.own"):
        approve_records(submission_ids=[record.submission_id], by=access.actor(first_user))


def test_an_author_does_not_check_her_report_with_the_other_record(cast, first_user, listed):
    author = replace(reports.hand(), person_id=listed.pk)
    report = draft_report(kind="monthly-report", office=cast.street, period=reports.MAY, by=author)
    merge(listed, first_user.person)
    with refused("reports.own-hand"):
        approve_report(report=report, by=access.actor(first_user))


def test_the_preview_says_that_somebody_has_confirmed_her_own_record(cast, first_user, listed):
    record = gathering(cast, by=access.account(listed))
    approve_records(submission_ids=[record.submission_id], by=access.actor(first_user))
    assert any("自己提交" in conflict for conflict in preview_merge(listed, first_user.person, SEED).conflicts)


def test_a_merge_is_not_undone_once_the_moved_account_has_acted(first_user, listed):
    done = merge(first_user.person, listed)
    by = access.actor(Account.objects.get(pk=first_user.pk))
    update_person(person=orgs.person(), changes={"name": "何新"}, because="错字", by=by)
    with refused("undo.built-on"):
        undo(done)


def test_an_administrator_is_not_merged_with_another_role_and_keeps_the_account(cast):
    administrator = cast.audit_admin.person
    namesake = orgs.person(cast.first, name=administrator.name)
    account = access.account(namesake)
    with refused("access.merge-administrator"):
        merge(administrator, namesake)
    with refused("access.merge-administrator"):
        withdraw(administrator)
    access.grant(account, Role.RECORDER, cast.first)
    for pair in ((administrator, namesake), (namesake, administrator), (administrator, cast.system_admin.person)):
        with refused("access.roles-exclude"):
            merge(*pair)


def test_an_account_does_not_take_over_somebody_of_another_name_or_close_itself(cast, first_user, listed):
    with refused("access.merge-names"):
        merge(orgs.person(cast.first), first_user.person)
    access.account(listed)
    with refused("access.own-account"):
        merge(first_user.person, listed, by=access.actor(first_user))


def test_a_withdrawal_closes_an_unused_account_and_is_refused_for_one_that_has_acted(cast, first_user):
    unused = access.account(orgs.person(cast.second))
    withdraw(unused.person)
    assert not Account.objects.get(pk=unused.pk).is_active
    gathering(cast, by=first_user)
    with refused("people.has-facts"):
        withdraw(first_user.person)


def test_a_post_brings_no_second_account_until_the_namesakes_are_told_apart(cast, first_user, listed):
    post = add_staff_member(person=listed, organization=cast.street, by=SEED)
    assert not Account.objects.filter(person=listed).exists()
    with refused("access.likely-second-account"):
        open_accounts_of_holders(posts=[post], by=SEED)
    with refused("access.likely-second-account"):
        open_account_with_code(holder=listed, username="dengxiuying2", by=SEED)
    tell_people_apart(person=listed, others=[first_user.person], by=SEED)
    assert [account.person for account in open_accounts_of_holders(posts=[post], by=SEED)] == [listed]


def test_a_complaint_stays_with_its_account_and_a_merged_record_gets_no_role(cast, first_user, listed):
    second = access.account(listed)
    complaint = cases.case(listed)
    merge(listed, first_user.person)
    assert not Case.objects.filed_by(first_user.person_id).exists()
    with refused("cases.own"):
        answer_case(case=complaint, words="已处理", by=replace(SEED, person_id=first_user.person_id))
    with refused("people.merged"):
        access.grant(second, Role.LEADER, cast.district)
