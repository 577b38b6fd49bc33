"""Show the district office the announced grades whose attendance an earlier version let change."""

from django.db.models import Q

from taizhang.core.actions import action
from taizhang.core.actor import Actor
from taizhang.core.stored_faults import list_noted_keys, note_faults
from taizhang.modules.appraisal.attendance import CONTRADICTED_GRADES, find_contradicted_grades


@action
def note_contradicted_grades(*, by: Actor) -> None:
    """Put such grades on the district office's to-do page. Only a person knows whether they or the record are true."""
    if appraisals := find_contradicted_grades(~Q(pk__in=list_noted_keys(CONTRADICTED_GRADES))):
        note_faults({CONTRADICTED_GRADES: appraisals}, by)
