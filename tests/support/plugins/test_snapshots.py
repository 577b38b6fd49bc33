"""A scenario is built once, also on top of another one, and every test gets exactly its rows."""

from collections import Counter
from contextlib import contextmanager

import pytest
from django.db import transaction

from taizhang.domain.orgs.models import Placement
from tests.support import snapshots
from tests.support.factories import orgs
from tests.support.snapshots import built_once

pytestmark = pytest.mark.django_db
builds = Counter()


@pytest.fixture(autouse=True)
def no_snapshots(monkeypatch):
    monkeypatch.setattr(snapshots, "_snapshots", {})
    builds.clear()


@built_once
def found_street():
    builds["street"] += 1
    return orgs.street(name="街道")


@built_once
def rename(street, name):
    builds[name] += 1
    street.placements.update(name=name)
    return orgs.branch(street, name="支部")


@contextmanager
def as_another_test():
    with transaction.atomic():
        yield
        transaction.set_rollback(True)


def list_names() -> set[str]:
    return set(Placement.objects.exclude(parent=None).values_list("name", flat=True))


def test_an_extension_is_built_once_for_the_same_arguments_and_leaves_its_base_as_it_was():
    for name in ("东街", "西街", "东街", "西街"):
        with as_another_test():
            street = found_street()
            assert list_names() == {"街道"}
            branch = rename(street, name)
            assert list_names() == {name, "支部"}
            assert branch.placements.get().parent == street
            orgs.branch(street)  # Its audit entry continues the copied ones.
    assert builds == {"street": 1, "东街": 1, "西街": 1}


def test_the_rows_that_a_test_has_written_itself_are_neither_lost_nor_shared():
    for own in ([], ["甲"], ["乙"], []):
        with as_another_test():
            street = found_street()
            for name in own:
                orgs.branch(street, name=name)
            rename(street, "东街")
            assert list_names() == {"东街", "支部", *own}
    assert builds == {"street": 1, "东街": 3}
