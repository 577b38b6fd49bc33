"""Counts and grants are cached: each reader sees what they would have seen anyway, also right after a change."""

from datetime import date, timedelta

import pytest
from django.core.cache import caches
from django.db import connection
from django.test.utils import CaptureQueriesContext

from taizhang.core import cache
from taizhang.core.tracking import tracked_tables
from taizhang.domain.access import policy
from taizhang.domain.access.models import Account, Basis, Grant
from taizhang.domain.orgs.actions.people import PersonEntry, register_people
from taizhang.domain.orgs.models import Membership, Placement, Post
from taizhang.domain.records.actions.reviews import approve_records
from taizhang.domain.registers.models import Turn
from taizhang.web.ui import clock
from tests.support.factories.orgs import FOUNDED, SEED
from tests.support.factories.registers import entry, log_row, register
from tests.support.response_texts import BADGE
from tests.support.scenarios.district import actor, browser_of, district, gathering
from tests.web.cached_counts_helpers import ANEW, tables_of
from tests.web.cached_counts_helpers import caching as caching
from tests.web.query_counts_helpers import grow

pytestmark = pytest.mark.slow
PROJECTS = "/registers/investment-projects/"
REGISTER_PAGES = (f"{PROJECTS}?turn=mine", PROJECTS, f"{PROJECTS}?light=yellow", f"{PROJECTS}?view=chart")
LISTS = ("/people/", "/ledger/?view=duties", "/ledger/", "/inbox/?view=others")
FIGURES = "/overview/?view=figures"
# A version that an assessment refers to is never edited. Stored outlooks give the same result as their calculation.
UNCHANGING = {"assessments_schemeversion", "registers_storedoutlook"}
LONG_AGO = date(2018, 1, 31)


def test_readers_see_their_own_whoever_came_before_and_whatever_changed(own_database, demo_day, settings, caching):
    cast = district()
    record = gathering(cast, held_on=date(2018, 5, 16))
    browsers = {each.username: browser_of(each) for each in (cast.district_officer, cast.secretary)}

    def shown(counts: dict) -> dict[tuple[str, str], tuple[int, str]]:
        settings.CACHES = {**caching, "counts": counts}
        answers = {(name, address): each.get(address) for name, each in browsers.items() for address in LISTS}
        return {key: (each.status_code, ANEW.sub("", BADGE.sub("", each.text))) for key, each in answers.items()}

    before = shown(caching["counts"])
    grow(cast, "甲", branches=1)
    approve_records(submission_ids=[record.submission_id], by=actor(cast.street_officer))
    first = shown(caching["counts"])
    alone = shown({"BACKEND": "django.core.cache.backends.dummy.DummyCache"})
    assert [key for key, answer in alone.items() if first[key] != answer] == []
    assert len({answer for (_name, address), answer in alone.items() if address == "/people/"}) > 1
    assert all(before["sun", address] != alone["sun", address] for address in LISTS)


def test_what_is_cached_by_table_reads_no_other_table(own_database, demo_day, caching, monkeypatch):
    cast = district()
    get_or_count = cache._get_or_count
    read = set()

    def watch(name, count, tables, version):
        def watched():
            with CaptureQueriesContext(connection) as queries:
                answer = count()
            if not cache._is_of_facts(tables):
                assert tables_of(queries) - UNCHANGING <= set(tables) <= tracked_tables().keys(), count
                read.add(getattr(count, "func", count).__qualname__)
            return answer

        return get_or_count(name, watched, tables, version)

    monkeypatch.setattr(cache, "_get_or_count", watch)
    browser = browser_of(cast.district_officer)
    log_row(entry(organization=cast.street))
    pages = "/", "/ledger/", "/calendar/?organization=410103", "/organizations/", "/points/", FIGURES, *REGISTER_PAGES
    for address in pages:
        assert browser.get(address).status_code == 200
    assert browser_of(cast.secretary).get("/records/new/", follow=True).status_code == 200
    assert "_load_shown_roll" in read
    assert len(read) >= 12


def test_a_register_is_added_up_again_only_when_its_entries_changed(own_database, demo_day, settings, caching):
    cast = district()
    projects = register()
    project = entry(projects, cast.street)
    browser = browser_of(cast.street_officer)

    def check_pages() -> bool:
        """Compare the pages with uncached ones, and return whether any of them added up entries or log rows."""
        pages = []
        for counts in ({"BACKEND": "django.core.cache.backends.dummy.DummyCache"}, caching["counts"]):
            settings.CACHES = {**caching, "counts": counts}
            with CaptureQueriesContext(connection) as queries:
                texts = [browser.get(address).text for address in REGISTER_PAGES[1:]]
            has_added_up = any("SUM(" in query["sql"] and "registers_entry" in query["sql"] for query in queries)
            texts.append(browser.get(REGISTER_PAGES[0]).text)  # Any action can change whose turn it is.
            pages.append([ANEW.sub("", BADGE.sub("", text)) for text in texts])
        assert pages[0] == pages[1]
        return has_added_up

    assert check_pages()
    register_people(entries=[PersonEntry("何新来", cast.first, starts_on=FOUNDED)], by=SEED)
    assert not check_pages()
    Turn.objects.all().delete()  # Turns can change while the tables of the entries stay the same.
    register_people(entries=[PersonEntry("何再来", cast.first, starts_on=FOUNDED)], by=SEED)
    assert not check_pages()
    log_row(project)
    assert check_pages()
    register_people(entries=[PersonEntry("何又来", cast.first, starts_on=FOUNDED)], by=SEED)
    assert not check_pages()
    entry(projects, cast.street, name="物流园", tier="district", investment=5)
    assert check_pages()


def test_the_form_shows_its_own_roll_and_reads_it_again_only_when_members_changed(own_database, demo_day, caching):
    cast = district()

    def opened(account) -> tuple[str, bool]:
        browser = browser_of(account)
        with CaptureQueriesContext(connection) as queries:
            page = browser.get("/records/new/", follow=True).content.decode()
        return page, "orgs_exemption" in tables_of(queries)

    assert opened(cast.secretary)[1]
    gathering(cast, of=cast.second, by=cast.other_secretary)
    assert not opened(cast.secretary)[1]
    register_people(entries=[PersonEntry("何新来", cast.first, starts_on=FOUNDED)], by=SEED)
    assert "何新来" in opened(cast.secretary)[0]
    assert "何新来" not in opened(cast.other_secretary)[0]


def test_a_slip_is_missing_again_as_soon_as_its_code_expires(own_database, demo_day, caching):
    cast = district()
    grow(cast, "甲", branches=1)
    account = Account.objects.get(username="甲0号")
    browser = browser_of(cast.system_admin)

    def is_listed(code_until) -> list[bool]:
        Account.objects.filter(pk=account.pk).update(code_until=code_until)  # as time does it: without an action
        return [str(account.pk) in browser.get(address).text for address in ("/", "/accounts-admin/waiting/print/")]

    assert is_listed(clock.now() + timedelta(days=1)) == [False, False]
    assert is_listed(clock.now() - timedelta(days=1)) == [True, True]


@pytest.mark.django_db
@pytest.mark.parametrize(
    "change",
    [
        lambda account: Grant.objects.filter(person=account.person).update(ends_on=LONG_AGO),
        lambda account: Membership.objects.filter(person=account.person).update(ends_on=LONG_AGO),
        lambda account: Placement.objects.filter(organization__grants__person=account.person).update(ends_on=LONG_AGO),
        lambda account: Account.objects.filter(pk=account.pk).update(is_active=False),
    ],
    ids=["grant", "membership", "place", "account"],
)
def test_rights_end_with_the_next_request_whichever_process_ended_them(demo_day, caching, change):
    account = district().recorder
    Grant.objects.filter(person=account.person).update(basis=Basis.MEMBERSHIP)
    Post.objects.filter(person=account.person).delete()
    browser = browser_of(account)
    assert [browser.get("/ledger/?view=records").status_code for _visit in range(2)] == [200, 200]
    change(account)  # tells no cache
    assert browser.get("/ledger/?view=records").status_code in {302, 403}


@pytest.mark.django_db
def test_grants_are_cached_for_one_account_and_day_while_all_their_rows_stay():
    cast = district()
    day = date(2018, 5, 31)
    caches["grants"].clear()

    def held(account, on=day):
        with CaptureQueriesContext(connection) as queries:
            return policy.held(policy.find_account(account.pk, on), on), queries

    own, cold = held(cast.secretary)
    again, warm = held(cast.secretary)
    assert own == again == policy.held(cast.reloaded("secretary"), day)
    assert len(cold) == len(warm) == 1
    assert len(warm[0]["sql"]) < len(cold[0]["sql"])
    assert tables_of(cold) - tables_of(warm) <= {"orgs_organization"}  # only joined through
    assert held(cast.other_secretary)[0] != own
    assert held(cast.secretary, Grant.objects.earliest("starts_on").starts_on - timedelta(days=1))[0] == ()
