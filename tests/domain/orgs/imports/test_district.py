"""A district founded from the lists its offices keep: organisations, members, posts and accounts in one act."""

from datetime import date

import pytest

from taizhang.domain.access.models import Account, Grant
from taizhang.domain.access.roles import Role
from taizhang.domain.duties.models import Duty
from taizhang.domain.orgs.actions import import_runs
from taizhang.domain.orgs.actions.import_runs import apply_import
from taizhang.domain.orgs.actions.organizations import OrganizationEntry, create_organization
from taizhang.domain.orgs.imports.cells import WholeTree
from taizhang.domain.orgs.imports.storage import pack_files
from taizhang.domain.orgs.kinds import Category, Kind
from taizhang.domain.orgs.models import Group, Membership, Office, Organization, Person, Post
from taizhang.kernel.errors import Refused
from taizhang.kernel.identity import IdNumber, Sex
from taizhang.kernel.periods import Period
from tests.domain.orgs.imports.offering import member, numbers, sheet, take, workbook
from tests.support.factories import duties
from tests.support.factories.county import STREETS, County
from tests.support.factories.orgs import DAY, SEED

pytestmark = pytest.mark.slow
BEGINS = date(2018, 1, 1)
GIVEN = {"where": WholeTree(), "by": SEED, "fictional": True}


@pytest.fixture
def top(own_database: str) -> Organization:
    """The organisation at the top, as the set-up founds it."""
    entry = OrganizationEntry("410999", "中共沁川市委员会", "沁川市委", Kind.DISTRICT, Category.OFFICE, BEGINS)
    return create_organization(entry=entry, by=SEED)


def offered(*files, kind="district"):
    return import_runs.preview(kind=kind, file=pack_files(files), name="三份表.zip", **GIVEN)


def applied(seen):
    return apply_import(run=seen.run, **GIVEN)


def test_three_workbooks_found_a_county_in_one_act(top):
    seen = offered(*County().workbooks())
    assert Organization.objects.count() == 1, "a preview leaves nothing behind"
    assert (seen.run.refused, seen.run.questions) == ([], [])
    assert "600 people joined more than two years ago, and are entered as formal members." in seen.notes
    applied(seen)
    assert Organization.objects.count() == 41
    assert Person.objects.count() == 600
    assert Post.objects.filter(kind="secretary").count() == 26
    assert Account.objects.count() == 26 + 4
    assert Grant.objects.filter(role=Role.OFFICE).count() == 4
    assert set(Office.objects.values_list("name", flat=True)) == {f"{street}党建办" for street in STREETS}
    assert Membership.objects.on(BEGINS).count() == 600


def test_the_same_files_sent_again_change_nothing(top):
    county = County(10, 40)
    applied(offered(*county.workbooks()))
    accounts = Account.objects.count()
    again = offered(*county.workbooks()).run
    assert (again.added, again.changed, again.refused, again.questions) == (0, 0, [], [])
    applied(offered(*county.workbooks()))
    assert Account.objects.count() == accounts


def test_duties_of_the_running_quarter_apply_to_a_district_that_was_imported_today(top):
    applied(offered(*County(10, 40).workbooks()))
    duties.pack()
    duties.issue_duties(period=Period.parse("2018-Q2"), on=DAY, by=SEED)
    assert Duty.objects.filter(institution="L01", occurrence="2018-Q2").count() == 10  # owed where there are members


def test_the_same_roster_with_days_added_changes_since_when_people_belong(top):
    county = County(branches=10, people=40)
    applied(offered(*county.workbooks()))
    branch, _number, name = next(county.members())
    identity = IdNumber.fictional(date(1960, 1, 1), 0, Sex.FEMALE).number
    rows = [["姓名", "身份证号", "党支部", "转入日期"], [name, identity, branch.name, "2016-03-01"]]
    run = applied(import_runs.preview(kind="people", file=sheet(rows), name="名册.xlsx", **GIVEN))
    assert (run.added, run.changed, run.unchanged) == (0, 1, 0)
    person = Person.objects.get(name=name, memberships__organization__placements__name=branch.name)
    assert Membership.objects.get(person=person).starts_on == date(2016, 3, 1)


def test_party_groups_of_a_roster_are_formed_and_changed(committed):
    rows = [member(1, group="第一党小组"), member(2, group="第一党小组"), member(3)]
    take(workbook(*rows))
    [group] = Group.objects.filter(name="第一党小组")
    assert group.memberships.count() == 2
    run = take(workbook(rows[0], rows[1] | {"group": "第二党小组"}, rows[2]))
    assert numbers(run) == (0, 1, 2, 0)
    assert group.memberships.count() == 1


def test_lists_wait_until_the_committee_at_the_top_is_set_up(own_database):
    with pytest.raises(Refused, match="has not been set up yet"):
        offered(*County(10, 40).workbooks())
