"""A saved filter is one's own: kept, replaced, named, removed and had back; sharing leaves a trace."""

from datetime import timedelta
from importlib import import_module

import pytest
from django.apps import apps

from taizhang.domain.preferences.actions import (
    remove_filter,
    rename_filter,
    restore_filter,
    save_filter,
    set_default_filter,
    share_filter,
)
from taizhang.domain.preferences.models import SavedFilter
from taizhang.kernel.ids import uuid7
from tests.domain.refusals import refused
from tests.support.factories.access import account, actor
from tests.support.factories.audit import trusted_day
from tests.support.factories.orgs import district
from tests.support.factories.preferences import saved_filter

pytestmark = [pytest.mark.django_db, pytest.mark.slow]


def keep(of, name="逾期", query="state=overdue", **more):
    given = {"id": uuid7(), "address": "/duties/", "by": actor(of), **more}
    return save_filter(account=of, name=name, query=query, **given)


def test_the_same_name_again_replaces_the_conditions():
    one = account()
    first = keep(one)
    second = keep(one, query="state=open")
    assert (second.pk, second.query) == (first.pk, "state=open")
    assert SavedFilter.objects.count() == 1
    assert keep(one, address="/records/") != first


def test_a_bad_name_endless_conditions_and_the_identifier_of_another_are_refused():
    theirs = saved_filter()
    one = account()
    for wrong, code in (
        ({"name": "  "}, "preferences.name"),
        ({"name": "长" * 61}, "preferences.name-length"),
        ({"name": "逾\u202e期"}, "characters.unseen"),
        ({"query": "q=" + "x" * 2000}, "preferences.query-length"),
        ({"id": theirs.pk}, "preferences.unknown"),
    ):
        with refused(code):
            keep(one, **wrong)
    assert SavedFilter.objects.get() == theirs


def test_a_name_and_the_default_are_taken_once_a_list():
    one = account()
    first = keep(one, name="甲")
    second = keep(one, name="乙")
    elsewhere = keep(one, name="丙", address="/records/")
    with refused("preferences.name-taken"):
        rename_filter(saved=second, name="甲")
    assert rename_filter(saved=first, name="丙").name == "丙"
    for saved in (elsewhere, first, second):
        set_default_filter(saved=saved, wanted=True)
    assert set(SavedFilter.objects.filter(is_default=True)) == {elsewhere, second}

    # A removed filter comes back unless its name was taken meanwhile, and for a day only.
    by = actor(one)
    remove_filter(saved=first, by=by)
    assert set(SavedFilter.objects.kept()) == {elsewhere, second}
    assert restore_filter(saved=first).removed_at is None
    remove_filter(saved=first, by=by)
    keep(one, name="丙")
    with refused("preferences.name-taken"):
        restore_filter(saved=first)
    keep(one, name="别的", by=by.later(by.at + timedelta(days=2)))
    assert not SavedFilter.objects.filter(pk=first.pk).exists()


def test_own_and_shared_ones_are_offered_and_no_others():
    one = account()
    two = account()
    place = district()
    mine = saved_filter(one)
    theirs = saved_filter(two)
    saved_filter(two)
    share_filter(saved=theirs, organization=place, by=actor(two))
    assert set(SavedFilter.objects.offered(one.pk, {place.pk})) == {mine, theirs}
    assert set(SavedFilter.objects.offered(one.pk, set())) == {mine}


def test_a_wrong_clock_does_not_delete_a_removed_filter_that_can_still_be_restored():
    owner = account()
    by = actor(owner)
    first = keep(owner)
    trusted_day(by.on)
    remove_filter(saved=first, by=by)
    keep(owner, name="本月", by=by.later(by.at + timedelta(days=365)))
    assert SavedFilter.objects.filter(pk=first.pk).exists()


def test_a_personal_number_is_refused_and_an_upgrade_takes_out_those_that_were_saved():
    owner = account()
    with refused("preferences.personal-number"):
        keep(owner, query="q=%E7%8E%8B+138-0000-1234")
    # Codes of organisations, days, identifiers and the last four digits are no such numbers.
    harmless = keep(owner, "王…", f"organization=13010200101&since=2018-05-31&q=002X+410103010005&id={uuid7()}")
    for name, query in (("找人", "q=11010119800101002x"), ("王13800001234", "q=wang")):
        SavedFilter.objects.create(account=owner, address="/duties/", name=name, query=query, saved_at=actor(owner).at)
    migration = import_module("taizhang.domain.preferences.migrations.0004_filters_without_personal_numbers")
    migration.clear_numbers(apps, None)
    assert dict(SavedFilter.objects.values_list("name", "query")) == {"王…": harmless.query, "王… 2": "q=wang"}
