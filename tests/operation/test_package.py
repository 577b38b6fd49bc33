"""What a wheel brings: a Taizhang that starts though its account may not write where it lies."""

import subprocess
import sys
from pathlib import Path
from zipfile import ZipFile

import pytest

pytestmark = pytest.mark.slow
ROOT = Path(__file__).resolve().parents[2]


def test_a_wheel_has_its_words_compiled_and_one_package_only(tmp_path: Path):
    build = [sys.executable, "-m", "hatchling", "build", "-t", "wheel", "-d", tmp_path]
    done = subprocess.run(build, cwd=ROOT, capture_output=True, text=True)
    assert done.returncode == 0, done.stderr
    (wheel,) = tmp_path.glob("*.whl")
    names = [Path(name) for name in ZipFile(wheel).namelist()]
    sources = {path.relative_to(ROOT) for path in ROOT.glob("taizhang/locale/zh_Hans/**/*.po")}
    assert {path.with_suffix(".mo") for path in sources} <= set(names)
    assert not [name for name in names if name.suffix == ".po"]
    assert {name.parts[0] for name in names if not name.parts[0].endswith(".dist-info")} == {"taizhang"}
