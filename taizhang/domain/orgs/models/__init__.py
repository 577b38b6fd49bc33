"""The models of organisations and people."""

from taizhang.domain.orgs.models.absence import PastAbsence
from taizhang.domain.orgs.models.calendar import CalendarChange, CalendarDay
from taizhang.domain.orgs.models.exemption_decision import ExemptionDecision
from taizhang.domain.orgs.models.import_run import ImportRun, ImportUndo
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
