"""The records of a release never change, and only additions at the end pass the comparison with them."""

from hashlib import sha256

import pytest

from tests.operation.releases.answers import list_breaks
from tests.operation.releases.frozen import FROZEN
from tests.operation.releases.writes import list_lost_effects

RELEASED = {"status": 200, "rows of items": 25, "fields": ["id", "id:str"], "row 1 of 任务": ["组织", "制度"]}
RELEASED["column 2 of 任务"] = "亮灯|green"
WRITTEN = {"status": 201, "waits": False, "verbs": ["duties.waive"], ".state": "waived"}


@pytest.mark.parametrize("release", FROZEN, ids=lambda release: release.commit)
def test_the_records_of_a_release_are_not_edited(release):
    digest = sha256(release.read_records()).hexdigest()
    assert digest == release.sha256, "Restore them. A wrong result goes into corrections.yaml."


@pytest.mark.parametrize(
    ("key", "now", "is_break"),
    [
        ("status", 422, True),
        ("rows of items", 32, True),
        ("rows of items", None, True),
        ("fields", ["id", "id:number"], True),
        ("fields", ["code", "id", "id:str"], False),
        ("row 1 of 任务", ["组织", "书记", "制度"], True),
        ("row 1 of 任务", ["组织", "制度", "书记"], False),
        ("column 2 of 任务", "亮灯|绿灯", True),
        ("column 3 of 任务", "书记|刘珍", False),
    ],
)
def test_only_an_addition_keeps_the_promise(key, now, is_break):
    assert list(list_breaks("liuzhen /api/v1/duties", RELEASED, RELEASED | {key: now})) == [key] * is_break


@pytest.mark.parametrize(
    ("key", "now", "is_lost"),
    [
        ("waits", True, True),
        ("verbs", ["duties.request-waiver"], True),
        ("verbs", ["duties.waive", "points.reverse"], False),
        (".state", "explained", True),
        (".outcome", "waived", False),
    ],
)
def test_a_write_may_do_more_but_not_less_and_may_not_begin_to_wait(key, now, is_lost):
    assert list(list_lost_effects(WRITTEN, WRITTEN | {key: now})) == [key] * is_lost
