"""The tree: every change holds from a day on, and every day before it stays as it was."""

from datetime import date, timedelta

import pytest

from taizhang.core.models import AuditEntry
from taizhang.domain.orgs.actions.placements import (
    move_organization,
    reclassify_organization,
    rename_organization,
)
from taizhang.domain.orgs.kinds import Category, Kind
from taizhang.domain.orgs.models import Organization, Placement
from taizhang.domain.orgs.names import placement
from tests.domain.refusals import refused
from tests.support.factories import orgs
from tests.support.factories.orgs import DAY, FOUNDED, SEED

pytestmark = pytest.mark.slow
BEFORE = DAY - timedelta(days=1)
FEBRUARY = date(2018, 2, 1)


def rows(organization: Organization) -> list[Placement]:
    return list(Placement.objects.filter(organization=organization).order_by("starts_on"))


def test_a_new_name_holds_from_its_day_and_the_old_one_before(cast):
    rename_organization(
        organization=cast.first, name="汇金社区先锋支部", short_name="先锋支部", on=DAY, because="更名", by=SEED
    )
    assert placement(cast.first, BEFORE).name == "汇金社区第一支部"
    assert placement(cast.first, DAY).name == "汇金社区先锋支部"
    assert [each.ends_on for each in rows(cast.first)] == [BEFORE, None]


def test_renamed_twice_on_one_day_the_second_name_holds_and_both_acts_are_kept(cast):
    for name in ("先锋支部", "红旗支部"):
        rename_organization(organization=cast.first, name=name, short_name="", on=DAY, because="更名", by=SEED)
    assert [each.name for each in rows(cast.first)] == ["汇金社区第一支部", "红旗支部"]
    assert AuditEntry.objects.about(cast.first.pk).filter(verb="orgs.rename").count() == 2


@pytest.mark.parametrize(
    ("on", "because", "code"),
    [
        (FOUNDED - timedelta(days=1), "更名", "orgs.before-founding"),
        (date(2118, 5, 31), "更名", "orgs.day"),
        (DAY, "  ", "orgs.reason"),
        (DAY, "长" * 201, "orgs.reason"),
    ],
)
def test_a_name_is_not_changed_on_an_impossible_day_or_without_reason(cast, on, because, code):
    with refused(code):
        rename_organization(organization=cast.first, name="新名", short_name="", on=on, because=because, by=SEED)


def test_a_change_before_a_known_later_one_is_refused(cast):
    rename_organization(organization=cast.first, name="新名", short_name="", on=DAY, because="更名", by=SEED)
    with refused("orgs.later-change"):
        rename_organization(organization=cast.first, name="旧名", short_name="", on=FEBRUARY, because="更名", by=SEED)


def test_a_branch_becomes_a_joint_branch_from_a_day(cast):
    reclassify_organization(
        organization=cast.second,
        kind=Kind.JOINT_BRANCH,
        category=Category.NON_PUBLIC,
        on=DAY,
        because="合建",
        by=SEED,
    )
    assert [(each.kind, each.category) for each in rows(cast.second)] == [("branch", "A"), ("joint_branch", "D")]


def test_a_community_with_branches_cannot_become_a_kind_that_has_none(cast):
    with refused("orgs.kind-under"):
        reclassify_organization(
            organization=cast.community, kind=Kind.BRANCH, category=Category.RURAL, on=DAY, because="改", by=SEED
        )


def test_a_branch_with_members_cannot_become_a_kind_without(cast):
    with refused("orgs.kind-members"):
        reclassify_organization(
            organization=cast.second, kind=Kind.GENERAL, category=Category.RURAL, on=DAY, because="改", by=SEED
        )


def test_a_move_takes_everything_below_along_from_its_day_and_the_last_of_a_day_counts(
    cast, django_assert_max_num_queries
):
    passed, street = orgs.street(), orgs.street()
    rename_organization(organization=cast.first, name="先锋支部", short_name="", on=DAY, because="更名", by=SEED)
    # Nine kinds of waiting work follow a move, each with one query.
    with django_assert_max_num_queries(31):
        move_organization(organization=cast.community, under=passed, on=DAY, because="区划调整", by=SEED)
    move_organization(organization=cast.community, under=street, on=DAY, because="区划调整", by=SEED)

    new = placement(street, DAY).path
    old = placement(cast.street, DAY).path
    for each in (cast.community, cast.first, cast.second):
        assert len(rows(each)) == 2
        assert placement(each, BEFORE).path.startswith(old)
        assert placement(each, DAY).path.startswith(new)
    assert placement(cast.joint, DAY).path.startswith(old)
    assert placement(cast.community, DAY).parent_id == street.pk
    assert (placement(cast.first, DAY).parent_id, placement(cast.first, DAY).name) == (cast.community.pk, "先锋支部")


def test_nothing_moves_under_itself_or_a_kind_that_does_not_carry_it(cast):
    with refused("orgs.kind-under"):
        move_organization(organization=cast.first, under=cast.district, on=DAY, because="调整", by=SEED)

    for under in (cast.community, cast.first):
        with refused("orgs.cycle"):
            move_organization(organization=cast.community, under=under, on=DAY, because="调整", by=SEED)


def test_a_move_before_a_later_change_below_is_refused(cast):
    rename_organization(organization=cast.first, name="先锋支部", short_name="", on=DAY, because="更名", by=SEED)
    with refused("orgs.later-change"):
        move_organization(organization=cast.community, under=orgs.street(), on=FEBRUARY, because="调整", by=SEED)
