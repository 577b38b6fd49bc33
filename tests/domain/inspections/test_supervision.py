"""Every unit has exactly one supervision group: gaps and overlaps are named, and nothing is published before."""

from datetime import UTC, date, datetime, timedelta

import pytest
from django.db import IntegrityError

from taizhang.core.models import AuditEntry
from taizhang.domain.inspections.models import Charge, Coverage, SupervisionGroup
from taizhang.domain.inspections.supervision.actions import (
    amend_coverage,
    amend_group,
    assign_organizations,
    create_coverage,
    create_group,
    discard_coverage,
    dissolve_group,
    end_charges,
    publish_coverage,
    reinstate_group,
    resume_coverage,
    undo_charges,
    withdraw_coverage,
    withdraw_group,
)
from taizhang.domain.inspections.supervision.queries import (
    find_places_to_cover,
    find_supervisor,
)
from taizhang.domain.orgs.actions.placements import close_organization
from taizhang.domain.orgs.kinds import Kind
from taizhang.domain.orgs.names import placement
from taizhang.kernel.errors import Refused
from tests.modules.indicator_steps import count, read_figure
from tests.support.factories import duties
from tests.support.factories.inspections import charge, coverage, supervision_group
from tests.support.factories.orgs import DAY, SEED, branch, district, organization, street

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
JULY = date(2018, 7, 1)


@pytest.fixture
def units():
    """Three units of a district whose pack asks that each has one group."""
    duties.pack()
    return [organization(Kind.UNIT, under=district(), name=name) for name in ("区教育局", "区民政局", "区档案局")]


def refused(code: str, act, **values) -> str:
    with pytest.raises(Refused) as refusal:
        act(**values, by=SEED)
    assert refusal.value.code == code
    return refusal.value.sentence()


def given(draft: Coverage, group, *organizations) -> int:
    return assign_organizations(draft=draft, group=group, organizations=[one.pk for one in organizations], by=SEED)


def whole(*units, starts_on: date = DAY) -> Coverage:
    """A published version in which one group has everything."""
    draft = coverage(starts_on)
    given(draft, supervision_group(), *units)
    return publish_coverage(draft=draft, by=SEED)


def test_a_unit_left_out_is_named_and_nothing_is_published(units):
    draft = coverage()
    given(draft, supervision_group(), *units[:2])
    said = refused("supervision.not-whole", publish_coverage, draft=draft)
    assert "区档案局" in said
    assert "区教育局" not in said
    assert Coverage.objects.in_force(DAY) is None
    assert read_figure("supervision.coverage_gaps", DAY) == 3


def test_two_groups_that_claim_one_unit_both_keep_it_until_a_person_decides(units):
    draft = coverage()
    first = supervision_group()
    second = supervision_group("派驻民政局纪检组")
    given(draft, first, *units)
    given(draft, second, units[1])
    said = refused("supervision.not-whole", publish_coverage, draft=draft)
    assert "区民政局" in said
    assert "区档案局" not in said
    claimed = draft.charges.get(group=first, organization=units[1])
    end_charges(draft=draft, charges=[claimed.pk], by=SEED)
    publish_coverage(draft=draft, by=SEED)
    assert (read_figure("supervision.coverage_gaps", DAY), read_figure("supervision.groups", DAY)) == (0, 2)


def test_who_supervises_an_organisation_is_told_of_any_day(units):
    school = branch(units[0])
    old = whole(*units)
    draft = coverage(JULY)
    new = supervision_group("派驻科教纪检组")
    end_charges(draft=draft, charges=draft.charges.values_list("pk", flat=True), by=SEED)
    given(draft, new, *units)
    publish_coverage(draft=draft, by=SEED)
    for of in (units[0], school):  # a branch answers to the group of its unit
        assert find_supervisor(placement(of, DAY), DAY).name == "派驻教育局纪检组"
        assert find_supervisor(placement(of, DAY), JULY) == new
    assert find_supervisor(placement(street(), DAY), DAY) is None
    assert find_supervisor(placement(school, DAY), DAY - timedelta(days=1)) is None
    old.refresh_from_db()
    assert old.charges.count() == 3  # the version stays


def test_a_unit_founded_later_is_a_gap_until_the_next_version(units):
    whole(*units)
    later = organization(Kind.UNIT, under=district(), name="区大数据局", founded_on=DAY)
    assert list(find_places_to_cover(Charge.objects.on(DAY), DAY).filter(groups=0)) == [placement(later, DAY)]
    assert read_figure("supervision.coverage_gaps", DAY) == 1


def test_a_group_that_ends_leaves_gaps_from_that_day_on_and_not_before(units):
    group = whole(*units).charges.first().group
    dissolve_group(group=group, on=JULY, by=SEED)
    assert (read_figure("supervision.coverage_gaps", DAY), read_figure("supervision.coverage_gaps", JULY)) == (0, 3)
    reinstate_group(group=group, by=SEED)
    assert read_figure("supervision.coverage_gaps", JULY) == 0


def test_a_group_counts_once_and_only_while_one_of_its_units_exists(units):
    draft = coverage()
    given(draft, supervision_group(), *units[:2])
    given(draft, supervision_group("派驻档案局纪检组"), units[2])
    publish_coverage(draft=draft, by=SEED)
    organization(Kind.UNIT, under=district(), name="区大数据局", founded_on=DAY)
    close_organization(
        organization=units[2], on=JULY, because="机构改革", by=SEED.later(datetime(2018, 7, 2, tzinfo=UTC))
    )
    later = date(2018, 8, 1)
    counts = [count("supervision", "groups uncovered", district(), month, later) for month in ("2018-M06", "2018-M07")]
    assert counts == [["2", "1"], ["1", "1"]]
    assert count("supervision", "groups uncovered", units[0], today=later) == ["1", "0"]
    assert read_figure("supervision.groups", later) == 1


def test_only_who_must_have_a_group_is_put_in_the_charge_of_one(units):
    draft = coverage()
    assert given(draft, supervision_group(), units[0], street(), branch(units[0])) == 1
    assert draft.charges.get().organization == units[0]


def test_what_the_pack_does_not_ask_is_not_published():
    duties.pack(supervision=None)
    refused("supervision.no-rule", publish_coverage, draft=coverage())


def test_putting_in_charge_and_taking_out_are_undone_as_a_whole(units):
    draft = coverage()
    group = supervision_group()
    at = SEED.at + timedelta(minutes=1)
    assign_organizations(draft=draft, group=group, organizations=[one.pk for one in units], by=SEED.later(at))
    taken = at + timedelta(minutes=1)
    keys = list(draft.charges.values_list("pk", flat=True))
    assert end_charges(draft=draft, charges=keys, by=SEED.later(taken)) == 3
    assert undo_charges(draft=draft, at=taken, by=SEED) == 3
    assert Charge.objects.of(draft, DAY).count() == 3
    assert undo_charges(draft=draft, at=at, by=SEED) == 3
    assert not Charge.objects.of(draft, DAY).exists()


def test_the_copy_that_a_draft_begins_with_is_not_undone_by_a_forged_moment(units):
    whole(*units)
    draft = coverage(JULY)
    assert undo_charges(draft=draft, at=draft.drafted_at, by=SEED) == 0
    assert Charge.objects.of(draft, JULY).count() == 3


def test_the_next_version_begins_with_what_holds_and_after_it(units):
    whole(*units)
    refused("supervision.not-after", create_coverage, starts_on=DAY, basis="通知")
    draft = coverage(JULY)
    assert Charge.objects.of(draft, JULY).count() == 3
    assert coverage(JULY) == draft  # sent twice
    refused("supervision.second-draft", create_coverage, starts_on=date(2018, 8, 1), basis="通知")
    amend_coverage(draft=draft, starts_on=date(2018, 8, 1), basis="通知", by=SEED)
    assert publish_coverage(draft=draft, by=SEED).starts_on == date(2018, 8, 1)


def test_a_publication_is_taken_back_until_it_has_held_for_a_day(units):
    version = whole(*units)
    withdraw_coverage(coverage=version, by=SEED)
    assert Coverage.objects.in_force(DAY) is None
    publish_coverage(draft=version, by=SEED)
    with pytest.raises(Refused) as refusal:
        withdraw_coverage(coverage=version, by=SEED.later(SEED.at + timedelta(days=1)))
    assert refusal.value.code == "supervision.begun"


def test_a_draft_that_was_given_up_is_taken_up_again_unless_there_is_another(units):
    draft = coverage()
    discard_coverage(draft=draft, by=SEED)
    refused("supervision.no-draft", publish_coverage, draft=draft)
    other = coverage(JULY)
    refused("supervision.second-draft", resume_coverage, draft=draft)
    discard_coverage(draft=other, by=SEED)
    assert resume_coverage(draft=draft, by=SEED) == Coverage.objects.draft()


def test_the_database_refuses_a_second_draft_on_every_version_of_postgresql(units):
    discarded = coverage()
    discard_coverage(draft=discarded, by=SEED)
    coverage(JULY)
    with pytest.raises(IntegrityError, match="one_coverage_is_prepared_at_a_time"):
        Coverage.objects.filter(pk=discarded.pk).update(dropped_at=None)


def test_the_histories_of_the_units_tell_whose_charge_they_came_into(units):
    version = whole(*units)
    told = AuditEntry.objects.telling(units[0].pk).get(verb="supervision.publish")
    assert told.subject_id == version.pk


def test_groups_share_no_name_on_a_day_and_stay_when_they_were_in_charge(units):
    group = charge().group
    assert supervision_group() == group
    refused("supervision.group-name", create_group, name=group.name, starts_on=DAY)
    refused("supervision.group-used", withdraw_group, group=group)
    other = supervision_group("派驻档案局纪检组", since=DAY)
    refused("supervision.group-name", amend_group, group=other, name=group.name, phone="")
    refused("supervision.group-day", dissolve_group, group=other, on=DAY)
    withdraw_group(group=other, by=SEED)
    assert not SupervisionGroup.objects.filter(pk=other.pk).exists()
