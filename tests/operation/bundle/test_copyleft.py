"""No library reaches the bundle inside a wheel without a known licence, or without the source that it demands."""

from pathlib import Path

import pytest

from tools.bundle.commands import BuildError
from tools.bundle.copyleft import replace_libraries


def add_library(folder: Path, name: str) -> Path:
    library = folder / "site-packages" / "example.libs" / name
    library.parent.mkdir(parents=True, exist_ok=True)
    library.write_text("from the wheel")
    return library


def test_only_a_library_under_a_gnu_licence_is_replaced_and_its_link_is_relative(tmp_path: Path) -> None:
    copyleft = add_library(tmp_path, "libcrypt-bc2db45e.so.1")
    permissive = add_library(tmp_path, "libcrypto-3a0647ea.so.3")
    (tmp_path / "libcrypt.so.1").write_text("from the runtime")
    replace_libraries(tmp_path / "site-packages", tmp_path)
    assert copyleft.read_text() == "from the runtime"
    assert not copyleft.readlink().is_absolute()
    assert permissive.read_text() == "from the wheel"


@pytest.mark.parametrize("name", ["libquadmath-96973f99.so.0.0.0", "libkeyutils-dfe70bd6.so.1.5"])
def test_an_unknown_library_or_a_missing_replacement_stops_the_build(tmp_path: Path, name: str) -> None:
    add_library(tmp_path, name)
    with pytest.raises(BuildError, match=name):
        replace_libraries(tmp_path / "site-packages", tmp_path)
