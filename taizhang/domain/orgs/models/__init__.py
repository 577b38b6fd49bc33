"""The models of organisations and people.

Begin with `placement.py`, where an `Organization` has a dated `Placement` in the tree, and `person.py`, which has
`Person`, `Membership` and `Post`. The other files store absences, the calendar, imports, merges and decisions on
exemptions.

Other packages import the models from here, and their choices, querysets and helpers from the files.
"""

from taizhang.domain.orgs.models.absence import PastAbsence
from taizhang.domain.orgs.models.calendar import CalendarChange, CalendarDay
from taizhang.domain.orgs.models.exemption_decision import ExemptionDecision
from taizhang.domain.orgs.models.import_run import ImportedRow, ImportRun, ImportUndo
from taizhang.domain.orgs.models.merge import MergeUndo, PersonMerge
from taizhang.domain.orgs.models.person import Exemption, Membership, Person, Post
from taizhang.domain.orgs.models.placement import Group, Office, Organization, PlaceColumns, PlacedQuerySet, Placement

__all__ = [
    "CalendarChange",
    "CalendarDay",
    "Exemption",
    "ExemptionDecision",
    "Group",
    "ImportRun",
    "ImportUndo",
    "ImportedRow",
    "Membership",
    "MergeUndo",
    "Office",
    "Organization",
    "PastAbsence",
    "Person",
    "PersonMerge",
    "PlaceColumns",
    "PlacedQuerySet",
    "Placement",
    "Post",
]
