"""A person's own pages list the entries, looks and hours that are about that person."""

import pytest

from taizhang.domain.registers.actions.entries.disclosure import log_access
from taizhang.domain.registers.actions.entries.entries import change_entry
from taizhang.domain.registers.models import Participation
from taizhang.web.registers.personal import find_entries_about, find_looks_at, list_participations
from tests.support.factories.orgs import NOW, SEED
from tests.support.scenarios.district import browser_of
from tests.web.registers.helpers import APRIL, MAY, at, said
from tests.web.registers.lookup_helpers import name_all, publish_wells, store_entry, store_row

pytestmark = [pytest.mark.django_db, pytest.mark.slow]


def test_a_person_learns_of_the_looks_at_the_entries_that_name_them_alone_or_in_a_list(town):
    wells = publish_wells(sealed=True)
    member = town.member.person
    own = store_entry(wells, town.first, "own", person=member)
    store_entry(wells, town.first, "naming", {"site": str(member.pk)})
    others = [store_entry(wells, town.first, "foreign", person=town.recorder.person) for _each in range(2)]
    assert name_all(find_entries_about(member)) == {"own", "naming"}
    for entries in ([own], [others[0]], others, [own, *others]):
        log_access(entries=entries, by=SEED)
    change_entry(entry=own, values={"depth": 5}, by=SEED)  # This is no look.
    assert [look.details["count"] for look in find_looks_at(member, 10)] == [3, 1]


def test_the_hours_of_a_person_are_their_own_up_to_the_day_of_the_page(town):
    wells = publish_wells()
    for account, name, day in (
        (town.member, "四月井", APRIL),
        (town.member, "五月井", MAY),
        (town.recorder, "他人井", APRIL),
    ):
        begins = NOW.replace(month=day.month, day=day.day)
        row = store_row(store_entry(wells, town.first, name), "repairs", day, 1)
        Participation.objects.create(row=row, person=account.person, during=(begins, begins.replace(hour=11)))
    assert [name for _day, name, *_times in list_participations(town.member.person)] == ["四月井", "五月井"]
    page = said(browser_of(town.member).get(at("hours", town.member.person_id), {"on": "2018-04-30"}))
    assert [name in page for name in ("四月井", "五月井", "他人井")] == [True, False, False]
