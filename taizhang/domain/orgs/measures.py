"""Figures of offices and posts, as of a day (the article of 2018-06: offices, their staff, deputy secretaries)."""

from datetime import date

from django.db.models import Count, Exists, OuterRef, QuerySet

from taizhang.core.cache import cached
from taizhang.domain.orgs.kinds import TREE_TABLES, Kind, PostKind
from taizhang.domain.orgs.models import Office, Placement, Post
from taizhang.kernel.trees import ROOT

STAFF_TABLES = (*TREE_TABLES, Office._meta.db_table, Post._meta.db_table)
WITH_OFFICE = (Kind.STREET, Kind.UNIT)  # the district's own office is not counted among them


def with_office(on: date, path: str = ROOT) -> QuerySet[Placement]:
    """District units and streets with a Party-building office."""
    return _places(on, path).filter(_has_office(on))


def without_office(on: date, path: str = ROOT) -> QuerySet[Placement]:
    """District units and streets that should have one and have none."""
    return _places(on, path).exclude(_has_office(on))


@cached(*STAFF_TABLES)
def _count_offices(on: date, path: str) -> tuple[int, int]:
    """Count the district units and streets with an office, and those without."""
    found = _places(on, path).order_by().aggregate(having=Count("pk", filter=_has_office(on)), all=Count("pk"))
    return found["having"], found["all"] - found["having"]


def offices_units(on: date, path: str = ROOT) -> int:
    """Count the district units and streets with a Party-building office."""
    return _count_offices(on, path)[0]


def offices_coverage_gaps(on: date, path: str = ROOT) -> int:
    """Count the district units and streets without one."""
    return _count_offices(on, path)[1]


@cached(*STAFF_TABLES)
def offices_staff_range(on: date, path: str = ROOT) -> tuple[int, int]:
    """Return the smallest and largest staff of an office of a district unit or street; (0, 0) without any office."""
    offices = with_office(on, path).values_list("organization_id", flat=True)
    staff = Post.objects.on(on).filter(kind=PostKind.OFFICE_STAFF, organization__in=offices).values("organization_id")
    counts: dict[object, int] = dict(
        staff.annotate(people=Count("person_id", distinct=True)).order_by().values_list("organization_id", "people")
    )
    numbers = [counts.get(office, 0) for office in offices]
    return (min(numbers), max(numbers)) if numbers else (0, 0)


def with_deputy(on: date, path: str = ROOT) -> QuerySet[Placement]:
    """Villages and communities with a full-time deputy secretary."""
    posts = Post.objects.on(on).filter(kind=PostKind.FULLTIME_DEPUTY)
    communities = Placement.objects.on(on).under(path).filter(kind=Kind.COMMUNITY)
    return communities.filter(organization__in=posts.values("organization"))


@cached(*STAFF_TABLES)
def deputy_secretaries(on: date, path: str = ROOT) -> int:
    """Count the villages and communities with a full-time deputy secretary."""
    return with_deputy(on, path).count()


def _places(on: date, path: str) -> QuerySet[Placement]:
    return Placement.objects.on(on).under(path).filter(kind__in=WITH_OFFICE)


def _has_office(on: date) -> Exists:
    return Exists(Office.objects.on(on).filter(organization_id=OuterRef("organization_id")))
