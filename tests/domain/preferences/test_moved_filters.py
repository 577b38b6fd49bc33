"""The saved filters of lists that became views of one page stay apart, each with its own default."""

from importlib import import_module

from django.apps import apps
from django.urls import resolve

from taizhang.domain.preferences.models import SavedFilter
from tests.support.factories.orgs import SEED
from tests.support.scenarios.district import browser_of, district

migration = import_module("taizhang.domain.preferences.migrations.0003_filters_of_merged_pages")


def test_each_view_opens_with_the_default_of_its_former_list(db):
    office = district().district_officer
    for address, query in (("/duties/", "state=done"), ("/records/", "state=approved"), ("/packs/", "view=versions")):
        SavedFilter.objects.create(
            account=office, address=address, name="常用", query=query, is_default=True, saved_at=SEED.at
        )
    migration.move_filters(apps, None)
    browser = browser_of(office)
    assert browser.get("/ledger/?view=duties").url == "/ledger/?view=duties&counted=day&state=done"
    assert browser.get("/ledger/?view=records").url == "/ledger/?view=records&state=approved"
    assert browser.get("/ledger/").status_code == 200
    assert SavedFilter.objects.get(address__startswith="/settings/").url == "/settings/?view=packs&part=versions"


def test_a_filter_of_duties_that_were_not_yet_due_still_lists_them():
    for query in ("state=waived", "also=later&period=2018", "also=month"):
        assert migration.translate_duty_conditions(query) == query


def test_every_address_moves_to_a_page():
    for address in migration.ADDRESSES.values():
        assert resolve(address.partition("?")[0]).url_name


def test_the_list_of_duties_offers_the_filters_that_were_saved_on_the_ledger(db):
    office = district().district_officer
    SavedFilter.objects.create(
        account=office, address="/ledger/", name="今年逾期", query="state=overdue", is_default=True, saved_at=SEED.at
    )
    browser = browser_of(office)
    link = '<li><a href="/ledger/?also=decided&amp;state=overdue">今年逾期</a></li>'
    opened = browser.get("/ledger/?view=duties", follow=True)
    assert (opened.wsgi_request.GET["state"], opened.wsgi_request.GET["counted"]) == ("overdue", "month")
    assert link in browser.get("/ledger/?view=duties&show=all").text
    for query in ("institution=L05", "organization=HJ1"):  # The grid takes these conditions too.
        assert {"/ledger/?view=duties", query} <= set(
            browser.get(SavedFilter(address="/ledger/", query=query).url).url.split("&")
        )
    # The same condition means this month here, and the year so far on the ledger.
    assert link in browser.get("/ledger/?view=duties&state=overdue").text
    assert link not in browser.get("/ledger/?view=records").text


def test_a_filter_of_the_rows_of_a_figure_names_its_page(db):
    office = district().district_officer
    SavedFilter.objects.create(
        account=office, address="/figures/offices.units/", name="常用", query="sort=what", saved_at=SEED.at
    )
    assert '<span class="tz-quiet">总览</span>' in browser_of(office).get("/me/filters/").text
