"""Show the district office what revoked verdicts left behind in earlier versions."""

from django.db.models import Q

from taizhang.core.actions import action
from taizhang.core.actor import Actor
from taizhang.core.stored_faults import list_noted_keys, note_faults
from taizhang.domain.second_looks.kept_corrections import KEPT_CORRECTIONS, find_kept_corrections


@action
def note_kept_corrections(*, by: Actor) -> None:
    """Put the corrections that outlasted their verdict on the district office's to-do page.

    Their records are approved, and only a person knows which values are true, so nothing is changed.
    """
    if corrections := list(find_kept_corrections(~Q(pk__in=list_noted_keys(KEPT_CORRECTIONS)))):
        note_faults({KEPT_CORRECTIONS: corrections}, by)
