"""A slow count is made again once an act could have changed it; a request asks for an answer once."""

import psycopg
import pytest
from django.db import connection, transaction

from taizhang.config.postgres.server import SUPERUSER
from taizhang.core.cache import cached, cached_as, per_request, request_cache
from taizhang.core.models import AuditEntry
from taizhang.domain.orgs.actions.organizations import OrganizationEntry, create_organizations
from taizhang.domain.orgs.kinds import Category, Kind
from taizhang.domain.orgs.models import Organization
from taizhang.domain.registers.actions.entries.disclosure import LOOK
from tests.support import databases
from tests.support.factories import orgs
from tests.support.factories.audit import act

VERB = "tests.act"
made: list[str] = []


@cached
def acts(verb: str) -> int:
    made.append(verb)
    return AuditEntry.objects.filter(verb=verb).count()


@cached("orgs_organization")
def codes() -> list[str]:
    made.append("codes")
    return list(Organization.objects.values_list("code", flat=True))


@pytest.fixture(autouse=True)
def caching(own_database, settings):
    """Counts are cached, as in an installation."""
    cache = {"BACKEND": "django.core.cache.backends.locmem.LocMemCache", "LOCATION": own_database}
    settings.CACHES = {**settings.CACHES, "counts": cache}
    made.clear()


def test_a_count_is_made_again_after_an_act_only():
    act()
    assert [acts(VERB), acts(VERB)] == [1, 1]
    act()
    assert [acts(VERB), acts(VERB)] == [2, 2]
    assert len(made) == 2


@pytest.mark.parametrize("verb", ["access.sign-in", "people.reveal", LOOK])
def test_signing_in_and_looking_change_no_count(verb):
    act()
    acts(VERB)
    act(verb)
    acts(VERB)
    assert len(made) == 1


def test_a_count_with_a_version_is_made_again_when_that_differs():
    counts = iter(range(3))
    assert [cached_as(("next",), counts.__next__, version=version) for version in "aab"] == [0, 0, 1]


def test_every_argument_has_a_count_of_its_own():
    act()
    assert (acts(VERB), acts("tests.other")) == (1, 0)


def test_within_an_act_everything_is_counted():
    act()
    acts(VERB)
    with transaction.atomic():
        act()
        assert acts(VERB) == 2
    assert acts(VERB) == 2


def test_a_trail_that_was_begun_again_is_another():
    act()
    assert acts(VERB) == 1
    dsn = databases.server().dsn(SUPERUSER, str(connection.settings_dict["NAME"]))
    with psycopg.connect(dsn, autocommit=True) as superuser:
        superuser.execute("TRUNCATE audit_auditentry CASCADE")
    act("tests.other")  # the same number, another hash
    assert acts(VERB) == 0


def test_a_count_is_cached_under_its_key(django_assert_num_queries):
    act()
    assert [cached_as(("acts", 1), AuditEntry.objects.count), cached_as(("acts", 2), int)] == [1, 0]
    with django_assert_num_queries(1):  # the last act
        assert cached_as(("acts", 1), AuditEntry.objects.count) == 1
    act()
    assert cached_as(("acts", 1), AuditEntry.objects.count) == 2


def test_a_small_table_is_read_again_after_an_act_that_writes_to_it_only():
    top = orgs.district()
    assert len(codes()) == 1
    act()
    assert (len(codes()), made) == (1, ["codes"])
    create_organizations(
        entries=[OrganizationEntry("S1", "甲街道", "甲", Kind.STREET, Category.COMMUNITY, orgs.FOUNDED, top.code)],
        by=orgs.SEED,
    )
    assert "S1" in codes()


def test_a_request_asks_once_and_the_next_one_again(django_assert_num_queries):
    count = per_request(AuditEntry.objects.count)
    act()
    with request_cache(), django_assert_num_queries(1):
        assert [count(), count()] == [1, 1]
    act()
    with request_cache():
        assert count() == 2
    with django_assert_num_queries(2):
        assert [count(), count()] == [2, 2]


def test_a_part_of_an_action_keeps_only_the_answers_of_the_tables_that_it_names():
    with transaction.atomic(), request_cache(tables=("orgs_organization",)):
        assert (codes(), acts(VERB)) == ([], 0)
        act()
        assert (codes(), acts(VERB)) == ([], 1)
    assert made == ["codes", VERB, VERB]
