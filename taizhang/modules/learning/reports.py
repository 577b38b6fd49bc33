"""The study of members as fields of documents."""

from functools import cache
from uuid import UUID

from taizhang.core.days import LockedDay
from taizhang.domain.orgs.models import Membership
from taizhang.domain.reports.fields.scope import FieldGroup, FieldValues, Scope, count_rows, rate_of_rows
from taizhang.modules.learning.hours import find_session_attendances
from taizhang.modules.learning.lookups import MEMBERS
from taizhang.modules.learning.totals import check_hours

NOUN = "membership"


def count_study(scope: Scope) -> FieldValues:
    """Count the members at the period's end who owe and have reached the year's hours, and who came to a course."""
    path, day = scope.place.path, scope.tree_on
    memberships = dict(Membership.objects.on(day).placed(day).under(path).values_list("person", "pk"))
    known_on = scope.on if isinstance(scope.on, LockedDay) else None
    has_reached = {memberships[UUID(person)]: is_met for person, is_met in check_hours(path, day, known_on).items()}
    met = [key for key, is_met in has_reached.items() if is_met]
    attendances = find_session_attendances(None, day, known_on).filter(session__held_on__gte=scope.period.first)
    trained = memberships.keys() & set(attendances.values_list("person", flat=True))
    return {
        "expected": count_rows("有学时要求的党员", NOUN, has_reached),
        "met": count_rows("达到学时要求的党员", NOUN, met),
        "rate": rate_of_rows("学时达标率", NOUN, len(met), list(has_reached)),
        "trained": count_rows("参加培训班的党员", NOUN, (memberships[person] for person in trained)),
    }


@cache
def build_study_fields() -> FieldGroup:
    """Build the group of fields that documents name as `study`."""
    parts = {
        "expected": ("有学时要求", "members who owe hours"),
        "met": ("已达标", "members who reached them"),
        "rate": ("达标率", "share who reached them"),
        "trained": ("参加培训班", "members at courses"),
    }
    return FieldGroup("教育培训", "study", parts, count_study, row_permissions={"met": MEMBERS})
