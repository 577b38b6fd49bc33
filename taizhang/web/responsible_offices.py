"""Conditions that choose the one office on whose to-do list a matter stands, although those above could act too."""

from django.db.models import Exists, F, OuterRef, Q
from django.db.models.lookups import StartsWith

from taizhang.domain.access.models import Grant
from taizhang.domain.orgs.models import Placement
from taizhang.domain.orgs.names import REVIEWING
from taizhang.kernel import trees
from taizhang.web.decision_kinds import Decider


def is_nearest_office(decider: Decider) -> Q:
    """Build the condition that the decider's office is the nearest one above a row's organisation.

    The rows must be annotated by `placed(decider.on)`. The district is also its own office.
    """
    offices = Placement.objects.on(decider.on).under(decider.path).filter(kind__in=REVIEWING)
    lower = offices.exclude(organization=decider.office_id).exclude(organization=OuterRef("organization"))
    between = lower.filter(StartsWith(OuterRef("org_path"), F("path")))
    is_below = Q(org_path__startswith=decider.path) & ~Q(Exists(between))
    return is_below if decider.is_district else is_below & ~Q(organization=decider.office_id)


def is_responsible_office(decider: Decider, person: str) -> Q:
    """Build the condition that a row is the business of the decider's office, given who last acted on it.

    `person` names the column with that person's ID. The row stays with their office, because a lower one may not
    overrule it. If it is null, or they work for no office above the row's organisation, it goes to the nearest office.
    """
    grants = Grant.objects.on(decider.on).filter(person=OuterRef(person))
    labels_above = [trees.label(path) for path in trees.above(decider.path)]
    works_here = Exists(grants.filter(organization=decider.office_id))
    works_above = Exists(grants.filter(organization__label__in=labels_above))
    stays_here = Q(works_here, org_path__startswith=decider.path)
    return stays_here | (is_nearest_office(decider) & ~Q(works_above))
