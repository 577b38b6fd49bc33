"""The records of a release never change, and only additions at the end pass the comparison with them."""

from hashlib import sha256

import pytest

from tests.operation.releases.answers import list_breaks
from tests.operation.releases.frozen import ANSWERS, FROZEN, HEADINGS

RELEASED = {"status": 200, "rows of items": 25, "fields": ["id", "id:str"], "row 1 of 任务": ["组织", "制度"]}


@pytest.mark.parametrize("release", FROZEN, ids=lambda release: release.commit)
def test_the_records_of_a_release_are_not_edited(release):
    content = b"".join((release.folder / name).read_bytes() for name in (ANSWERS, HEADINGS))
    assert sha256(content).hexdigest() == release.sha256, "Restore them. A wrong result goes into corrections.yaml."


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
    ],
)
def test_only_an_addition_keeps_the_promise(key, now, is_break):
    assert list(list_breaks("liuzhen /api/v1/duties", RELEASED, RELEASED | {key: now})) == [key] * is_break
