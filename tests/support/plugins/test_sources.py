"""The checks of the source read the same files wherever the repository lies."""

import pytest

from tests.support.sources import list_sources


def test_only_folders_within_the_checked_one_exclude_a_file(tmp_path):
    package = tmp_path / "vendor" / "migrations" / "package"
    for name in ("ours.js", "vendor/theirs.js", "app/migrations/generated.js"):
        (package / name).parent.mkdir(parents=True, exist_ok=True)
        (package / name).touch()
    assert list_sources(package, ".js") == [package / "ours.js"]
    with pytest.raises(AssertionError, match="cannot fail"):
        list_sources(package, ".css")
