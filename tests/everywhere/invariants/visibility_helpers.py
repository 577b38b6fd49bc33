"""What test_visibility.py shares with other test files."""

import re
from collections.abc import Iterable, Iterator, Sequence
from contextlib import contextmanager
from datetime import date

import pytest
from django.core.cache import caches
from django.core.files.uploadedfile import SimpleUploadedFile
from django.db import connection
from django.test import Client
from django.urls import reverse

from taizhang.core.actions import audit_kind
from taizhang.domain.access import policy
from taizhang.domain.access.models import Account
from taizhang.domain.access.roles import Permission
from taizhang.domain.archives.building import read_folder
from taizhang.domain.archives.parts import Item
from taizhang.domain.archives.plans import plan_archive
from taizhang.domain.filling.actions import answer_form
from taizhang.domain.filling.catalogue import Catalogue
from taizhang.domain.filling.context import Clerk
from taizhang.domain.filling.rows import load_rows
from taizhang.domain.filling.sources.source import Masked
from taizhang.domain.indicators import catalogue as indicators
from taizhang.domain.orgs.indicators.return_form import load_return_form
from taizhang.domain.orgs.models import Organization
from taizhang.domain.reports.documents import find_kinds
from taizhang.domain.reports.fields.scope import Subject
from taizhang.domain.reports.figures import find_sources
from tests.everywhere.authorization.apps.merges import duplicate
from tests.everywhere.authorization.moved_member import EARLIER, TODAY
from tests.everywhere.authorization.sweeps import add_query, list_reading_routes, read
from tests.everywhere.invariants.marked_facts import MARKS, MOVER_NUMBER, MarkedDistrict, build_district
from tests.modules.attempts import local_time
from tests.support.factories.filling import blank_form, upload
from tests.support.response_texts import read_office_file, read_text
from tests.support.scenarios.district import actor, browser_of, seen_lately
from tests.support.snapshots import once_built
from tools.surface import UUID

# A sweep is costly, so users whose rights resemble those of another are swept only for a release.
SIMILAR = ("recorder", "other_secretary", "district_officer")
WITH_A_PAST = ("secretary", "street_officer")  # Somebody has left their scope, so an earlier day could open more.
PERSONAL_TABLES = re.compile(r'"orgs_person"\."name"|"(dues_|appraisal_|registers_entry)')
NOW = local_time(f"{TODAY} 14:00")
SEARCHES = ("标记", "王师傅", "4月有多少党员", "4月谁没有谈心谈话", "5月政治生日", "谁没交党费")
Texts = Iterator[tuple[str, str]]  # where something was read, and what


class TableWatcher:
    """Counts the readings of personal data other than the user's own account, from the database or from the cache."""

    def __init__(self) -> None:
        self.readings = 0
        self.readings_at_lookup: dict[str, int] = {}  # by the key in the cache
        self.personal_keys: set[str] = set()

    def __call__(self, execute, sql, *arguments):
        if PERSONAL_TABLES.search(str(sql)) and 'FROM "access_account"' not in str(sql):
            self.readings += 1
        return execute(sql, *arguments)

    @contextmanager
    def watch(self) -> Iterator[None]:
        """Watch the database and the cache. A value is personal if such data was read while it was calculated."""
        cache = caches["counts"]
        look_up = cache.get
        store = cache.set

        def get(key, *arguments, **named):
            self.readings += key in self.personal_keys
            self.readings_at_lookup[key] = self.readings
            return look_up(key, *arguments, **named)

        def set_value(key, *arguments, **named):
            if self.readings > self.readings_at_lookup.get(key, 0):
                self.personal_keys.add(key)
            store(key, *arguments, **named)

        with pytest.MonkeyPatch.context() as patch, connection.execute_wrapper(self):
            patch.setattr(cache, "get", get)
            patch.setattr(cache, "set", set_value)
            yield


@pytest.fixture
def district(db, settings, tmp_path_factory) -> MarkedDistrict:
    settings.MEDIA_ROOT = tmp_path_factory.getbasetemp() / "marked district"  # Its files outlast one test.
    settings.TODAY = TODAY
    settings.DEMO = True  # Uploaded rosters have fictional numbers.
    return once_built("district with marked facts", build_district)


def list_addresses(district: MarkedDistrict, account: Account, own: Organization) -> Iterator[str]:
    """Yield each route that the user's permissions open, for the matrix's rows and for the marked ones of each kind."""
    models = {str(row.pk): type(row) for row in district.world.kept.values() if hasattr(row, "pk")}
    permissions = {None, *policy.permissions(account, TODAY)}
    codes = ("HJ1", "HJ2", own.code) if own == district.world.cast.street else ("HJ1", own.code)
    for route in list_reading_routes():
        if route.gate.permission in permissions:
            address = district.addresses[route.name].replace("umbrellas", "care")
            yield from (address.replace("HJ1", code) for code in codes)
            for key in UUID.findall(address):
                yield from (address.replace(key, str(row.pk)) for row in district.rows if type(row) is models.get(key))
    yield from (f"/history/?subject={row.pk}&kind={audit_kind(row)}" for row in district.rows)
    pair = [district.world.cast.member.person_id, duplicate(district.world, district.world.cast.first).pk]
    yield from (reverse(name, args=pair) for name in ("person_merge", "api:person_merge_preview"))
    yield from (f"/search/?q={words}" for words in SEARCHES)
    if Permission.PEOPLE_VIEW in permissions:
        yield from list_counting_addresses(own)
        yield from list_indicator_rows(own)


def list_counting_addresses(own: Organization) -> Iterator[str]:
    """Yield the printouts of an organisation, and the rows behind its figures and its yearly return."""
    for kind in find_kinds(Subject.ORGANIZATION):
        yield reverse("reports:of_organization", args=[own.code, kind, "docx"])
    yield from (reverse("figures:rows", args=[figure]) for figure in find_sources(TODAY))
    for code, column in load_return_form().columns.items():
        if column.fact == "movement":
            yield reverse("statistics:people", args=[own.code], query={"column": code})


def list_indicator_rows(own: Organization) -> Iterator[str]:
    """Yield the rows of each subject of indicators."""
    queries = [{"i": subject.indicators[0].code, "period": "2018"} for subject in indicators.Catalogue(TODAY)]
    for query in queries:
        yield reverse("indicators:rows", query={**query, "organization": own.code})


def read_pages(client: Client, addresses: Iterable[str], days: Sequence[date]) -> Texts:
    """Read each address as of the first day; one that loads personal data also as a workbook and on the other days."""
    watcher = TableWatcher()
    for address in addresses:
        for day in days:
            dated = address if day == TODAY else add_query(address, f"on={day}")
            readings = watcher.readings
            with watcher.watch():
                text = read(client, dated, with_refusals=True)
            yield dated, text
            if watcher.readings == readings:
                break
            if "format=xlsx" in text:
                export = add_query(dated, "format=xlsx")
                with watcher.watch():
                    text = read(client, export)
                yield export, text


def read_forms(account: Account) -> Texts:
    """Read every source of every kind of row for the earlier day, as far as a form would."""
    clerk = Clerk(actor(account, NOW), account)
    filling = answer_form(run=upload(blank_form(), clerk.by), answers={"day": str(EARLIER)}, clerk=clerk)
    for kind in Catalogue(filling.context).kinds.values():
        rows = load_rows(kind, filling.context, filling.dialogue)
        for source in kind.sources.values():
            if filling.context.may(*source.permissions) and not source.combine:
                values = [value.text if isinstance(value, Masked) else value for value in map(source.read, rows)]
                yield f"form {kind.code} {source.code}", str(values)


def read_archive(account: Account, own: Organization) -> Texts:
    for folder in plan_archive(own, TODAY.year, actor(account, NOW)).folders:
        for _part, item in read_folder(folder):
            if isinstance(item, Item) and isinstance(item.content, bytes):
                is_packed = item.content.startswith(b"PK")
                text = read_office_file(item.content) if is_packed else item.content.decode(errors="replace")
                yield f"archive {folder.place.name} {item.name}", text


def read_previews(client: Client) -> Texts:
    """Upload a roster that lists the moved member in the first branch again, with other details."""
    headings = "姓名,身份证号,党支部,人员类别,工作岗位,手机号码"
    roster = f"{headings}\n乔迁,{MOVER_NUMBER},汇金社区第一支部,正式党员,教师,12900000001\n".encode()
    responses = {
        "comparison": client.post(reverse("exchange_differences"), {"file": SimpleUploadedFile("名册.csv", roster)}),
        "import": client.post("/api/v1/imports?kind=people&name=a.csv", roster, "application/octet-stream"),
    }
    for name, response in responses.items():
        assert response.status_code in (200, 201, 403), response.text
        yield name, read_text(response).replace(MOVER_NUMBER[-4:], "")  # The user has typed that number.


def read_everything(district: MarkedDistrict, user: str) -> Texts:
    account = district.world.account(user)
    grants = policy.held(account, TODAY)
    own = Organization.objects.get(pk=grants[0].organization_id) if grants else district.world.cast.first
    client = seen_lately(browser_of(account))
    addresses = dict.fromkeys(list_addresses(district, account, own))
    yield from read_pages(client, addresses, (EARLIER, TODAY) if user in WITH_A_PAST else (TODAY,))
    yield from read_previews(client)
    if policy.may(account, Permission.PEOPLE_VIEW, on=TODAY):
        yield from read_forms(account)
        yield from read_archive(account, own)


def list_wrong(district: MarkedDistrict, user: str) -> list[str]:
    """List where a user finds a forbidden mark, and the allowed marks that they find nowhere."""
    texts = list(read_everything(district, user))
    sightings = [(fact, place) for place, text in texts for fact, mark in MARKS.items() if mark.text in text]
    allowed = {fact for fact, mark in MARKS.items() if user in mark.readers}
    wrong = [f"{fact}: {place}" for fact, place in sightings if fact not in allowed]
    wrong += [f"{fact}: shown nowhere" for fact in allowed - dict(sightings).keys()]
    if "comment on a grade" not in allowed:  # Totals name the grade too, so only pages about the member are searched.
        member = str(district.world.cast.member.person_id)
        wrong += [
            f"grade: {place}" for place, text in texts if member in place and re.search("不合格|unqualified", text)
        ]
    return wrong
