"""Modules add lines to pages, which cost one query together."""

from dataclasses import dataclass
from datetime import date

import pytest
from django.db.models import Count

from taizhang.domain.orgs.models import Membership, Placement
from taizhang.web.additions import Lookup, ToDo, read_lines

pytestmark = pytest.mark.slow


@dataclass
class Named:
    name: str
    starts_on: date


@dataclass
class Counted:
    members: int


def name_them(rows: list[Named]) -> list[ToDo]:
    return [ToDo(row.name, str(row.starts_on.year), "/", "org") for row in rows] or [ToDo("nobody", "", "/", "org")]


def count_them(rows: list[Counted]) -> list[ToDo]:
    return [ToDo(f"{row.members} members", "", "/", "people", "Count again") for row in rows]


def test_all_lookups_are_one_query_and_keep_their_order_and_types(cast, django_assert_num_queries):
    places = Placement.objects.order_by("-name")
    members = Membership.objects.filter(organization=cast.first)
    expected = [*(place.name for place in places[:2]), "plain", "nobody", f"{members.count()} members"]
    asked = [
        Lookup(places[:2], Named, name_them),
        ToDo("plain", "", "/", "org"),
        Lookup(places.none(), Named, name_them),
        Lookup(members.order_by().values("organization").annotate(members=Count("pk")), Counted, count_them),
    ]
    with django_assert_num_queries(1):
        assert [line.what for line in read_lines(asked)] == expected
