"""A file that cannot be reached is not taken for a missing one."""

from pathlib import Path
from unittest.mock import patch

import pytest

from taizhang.kernel.system.paths import is_present


@pytest.mark.parametrize(("name", "expected"), [("key", True), ("other", False), ("key/below", False)])
def test_only_an_existing_path_is_present(tmp_path, name, expected):
    (tmp_path / "key").touch()
    assert is_present(tmp_path / name) is expected


def test_a_closed_folder_is_an_error(tmp_path):
    with patch.object(Path, "stat", side_effect=PermissionError), pytest.raises(PermissionError):
        is_present(tmp_path / "key")
