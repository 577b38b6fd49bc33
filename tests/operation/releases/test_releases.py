"""Whoever upgrades finds his district as it was: a backup of each released version, opened by today's program.

tests/releases/README.md explains how to add a stored format.
"""

import json
import re
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import pytest
import yaml
from django.conf import global_settings, settings

from taizhang.core.comparisons import find_discrepancies
from taizhang.core.models import AuditEntry
from taizhang.domain.access.models import Account
from taizhang.domain.records.evidence import store
from taizhang.domain.records.models import Evidence
from tests.operation.releases import reading
from tests.operation.releases.districts import DAY, open_district
from tests.operation.releases.stored import FORMATS, STORED_RELEASES
from tests.support import databases

ALWAYS_OPENED = (min(FORMATS), max(FORMATS))  # The oldest passes through every later migration.
CASES = [
    pytest.param(number, id=f"format{number:02}", marks=() if number in ALWAYS_OPENED else pytest.mark.repetition)
    for number in FORMATS
]
MOVED_ROWS = {"assessments_votecount": "ballots_count"}  # tables whose rows a migration took to another
pytestmark = pytest.mark.slow


@dataclass(frozen=True)
class District:
    """What the released version said of its district, and how many rows there are after the migration."""

    expected: dict[str, Any]
    rows: dict[str, int]


@pytest.fixture(scope="module", params=CASES)
def district(request, django_db_setup, django_db_blocker, tmp_path_factory) -> Iterator[District]:
    with django_db_blocker.unblock(), open_district(request.param, tmp_path_factory.mktemp("home")):
        yield District(corrected(FORMATS[request.param]), reading.rows())


def corrected(kept: Path) -> dict[str, Any]:
    """What the released version said, less what it said wrongly."""
    expected = json.loads((kept / "expected.json").read_text("utf-8"))
    corrections = kept / "corrections.yaml"
    for each in yaml.safe_load(corrections.read_text("utf-8")) if corrections.exists() else ():
        assert each["because"], f"say why {each['what']} is another now"
        *above, last = each["what"]
        place = expected
        for name in above:
            place = place[name]
        place[last] = each["now"]
    return expected


def test_every_format_of_the_table_has_its_folder() -> None:
    rows = re.findall(r"^\| (\d+) \| \S+ \| `(\w+)` \|", (STORED_RELEASES / "README.md").read_text("utf-8"), re.M)
    assert [f"{number:0>2}-{commit}" for number, commit in rows] == [folder.name for folder in FORMATS.values()]
    assert list(FORMATS) == list(range(1, len(FORMATS) + 1))


def test_no_row_is_lost(district):
    expected = {MOVED_ROWS.get(name, name): count for name, count in district.expected["rows"].items()}
    lost = {name: count for name, count in expected.items() if district.rows.get(name, 0) < count}
    assert not lost, {name: (count, district.rows.get(name)) for name, count in lost.items()}


def test_its_schema_and_rights_equal_those_of_a_new_installation(district):
    """The release made it migration by migration; a new one is loaded from the schema file."""
    assert databases.dump_schema(settings.DATABASES["default"]["NAME"]) == databases.dump_schema(databases.TEMPLATE)


def test_figures_scores_lights_points_and_the_audit_trail_are_as_they_were(district):
    found = reading.said(DAY)
    # An upgrade may append entries. The trail must be whole, and lead through the last one that the release wrote.
    last = AuditEntry.objects.get(number=district.expected["trail"]["count"])
    found["trail"] |= {"count": last.number, "head": last.hash}
    wrong = [line for subject in found for line in differences([subject], district.expected[subject], found[subject])]
    assert not wrong, "Where the old answer was wrong, add to corrections.yaml, each with its reason:\n" + "\n".join(
        wrong
    )


def test_nothing_of_it_is_taken_for_changed_past_the_program(district):
    assert [str(each) for each in find_discrepancies()] == []


def test_no_original_of_a_picture_is_left(district):
    pictures = Evidence.objects.filter(media_type__startswith="image/")
    originals = pictures.exclude(sha256__in=Evidence.objects.values("served_sha256"))
    assert originals.exists()
    assert [row.name for row in originals if store.get_stored_path(row.sha256).exists()] == []


def test_people_sign_in_with_the_password_they_had(district, settings):
    settings.PASSWORD_HASHERS = global_settings.PASSWORD_HASHERS  # other tests make weaker ones, which are faster
    assert Account.objects.filter(demo=True).first().check_password("Taizhang-2018")


def test_every_page_opens_and_every_file_is_the_same_byte_by_byte(district):
    pages = district.expected["pages"]
    opened = zip(pages, reading.opened(pages), strict=True)
    wrong = [
        f"{username} {address} {status}"
        for (username, address, digest), (_address, status, found, _text) in opened
        if status != 200 or (digest and digest != found)
    ]
    assert not wrong, "\n".join(wrong)


def differences(what: list[Any], before: Any, now: Any) -> Iterator[str]:
    """What is another now, as lines of corrections.yaml; what came since is none."""
    if isinstance(before, dict) and isinstance(now, dict):
        for key, value in before.items():
            yield from differences([*what, key], value, now.get(key))
    elif isinstance(before, list) and isinstance(now, list) and len(before) == len(now):
        for place, value in enumerate(before):
            yield from differences([*what, place], value, now[place])
    elif before != now:
        words = {"what": what, "now": now, "because": ""}
        yield f"- {json.dumps(words, ensure_ascii=False)}  # was {json.dumps(before, ensure_ascii=False)}"
