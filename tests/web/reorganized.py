"""A district whose April is locked, and the changes that its tree undergoes afterwards."""

from datetime import UTC, date, datetime

from taizhang.domain.access.roles import Role
from taizhang.domain.assessments.actions.assessments import (
    close_period,
    lock_results,
    publish_results,
    publish_second_preview,
)
from taizhang.domain.orgs.actions.memberships import transfer_member
from taizhang.domain.orgs.actions.placements import (
    close_organization,
    merge_organizations,
    move_organization,
    reclassify_organization,
    rename_organization,
)
from taizhang.domain.orgs.kinds import Category, Kind
from taizhang.domain.orgs.names import placement
from taizhang.domain.records.actions.reviews import approve_records
from taizhang.kernel.periods import Period
from tests.support.factories import orgs
from tests.support.factories.orgs import SEED
from tests.support.factories.schemes import publish_first_versions
from tests.support.scenarios.district import actor, district, gathering
from tests.support.scenarios.people import Cast
from tests.support.snapshots import once_built
from tests.web.cast import hold, someone

APRIL = Period.parse("2018-M04")
CHANGED_ON = date(2018, 5, 25)
HELD, CLOSED, LOCKED = (datetime(2018, *day, 1, tzinfo=UTC) for day in ((4, 19), (5, 2), (5, 22)))
DATED = {"on": CHANGED_ON, "because": "村级组织调整", "by": SEED}


def locked_april() -> Cast:
    """Return the cast with `assessment`, and `unit_officer`, who leads an office elsewhere in the tree."""
    return once_built("district with April locked", _lock_april)


def reorganized() -> Cast:
    """Return the same cast after every kind of change."""
    return once_built("reorganised district", lambda: reorganize(locked_april()))


def reorganize(cast: Cast) -> Cast:
    """Merge the second branch into the first, move that to the unit, close the joint branch, and more."""
    merge_organizations(organization=cast.second, into=cast.first, **DATED)
    move_organization(organization=cast.first, under=cast.unit, **DATED)
    for membership in list(cast.joint.memberships.all()):
        transfer_member(person=membership.person, to=cast.unit_branch, **DATED)
    close_organization(organization=cast.joint, **DATED)
    rename_organization(organization=cast.community, name="中共二七区新港社区委员会", short_name="新港社区", **DATED)
    reclassify_organization(organization=cast.unit_branch, kind=Kind.JOINT_BRANCH, category=Category.RURAL, **DATED)
    orgs.branch(cast.street, founded_on=CHANGED_ON)
    return cast


def _lock_april() -> Cast:
    cast = district()
    publish_first_versions(by=SEED)
    for branch, secretary in ((cast.first, cast.secretary), (cast.second, cast.other_secretary)):
        record = gathering(cast, of=branch, by=secretary, held_on=date(2018, 4, 18), at=HELD)
        approve_records(submission_ids=[record.submission_id], by=actor(cast.street_officer, HELD))
    cast.assessment = close_period(office=cast.district, period=APRIL, by=actor(cast.district_officer, CLOSED))
    for step in (publish_second_preview, publish_results, lock_results):
        step(assessment=cast.assessment, by=actor(cast.district_officer, LOCKED))
    cast.unit_officer = someone("officer", "外单位干部")
    hold(cast.unit_officer, Role.OFFICE, placement(cast.unit, APRIL.last))
    return cast
