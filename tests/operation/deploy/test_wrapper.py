"""The script `taizhang` runs the program with the service's account and settings."""

import getpass
import os
import subprocess
from collections.abc import Iterator
from pathlib import Path

import pytest

from tests.operation.deploy.sites import DEPLOY
from tests.support.servers import empty_folder

pytestmark = pytest.mark.slow
IS_ROOT = os.geteuid() == 0
ACCOUNT = "nobody" if IS_ROOT else getpass.getuser()
# In place of Taizhang, this prints what it was given.
PROGRAM = """#!/bin/sh
echo "account=$(id -un)"
echo "folder=$PWD"
echo "last=$2"
env | grep ^TAIZHANG_
exit 3
"""


@pytest.fixture
def folder() -> Iterator[Path]:
    """The committed script and settings, with other paths and an account that exists."""
    with empty_folder() as folder:
        script = (DEPLOY / "taizhang").read_text("utf-8").replace("ACCOUNT=taizhang", f"ACCOUNT={ACCOUNT}")
        settings = (DEPLOY / "taizhang.env").read_text("utf-8").replace("/var/lib/taizhang", str(folder))
        files = {
            "taizhang": script.replace("/opt/taizhang/taizhang", f"{folder}/program").replace("/etc/", f"{folder}/"),
            "taizhang.env": settings + "TAIZHANG_DATABASE_URL='host=db password=$a b'\n",
            "program": PROGRAM,
        }
        for name, text in files.items():
            (folder / name).write_text(text, "utf-8")
            (folder / name).chmod(0o755)
        yield folder


def run(folder: Path, *words: str, cwd: Path | None = None, **variables: str) -> subprocess.CompletedProcess[str]:
    environment = {"PATH": "/usr/bin:/bin", **variables}
    command = [folder / "taizhang", *words]
    return subprocess.run(command, cwd=cwd or folder, env=environment, capture_output=True, text=True, check=False)


def read_given(result: subprocess.CompletedProcess[str]) -> dict[str, str]:
    assert (result.returncode, result.stderr) == (3, "")
    return dict(line.split("=", 1) for line in result.stdout.splitlines())


def test_the_program_gets_the_account_the_settings_and_the_arguments(folder):
    given = read_given(run(folder, "--because", "two  words", TAIZHANG_LANGUAGE="en"))
    assert (given["account"], given["folder"], given["last"]) == (ACCOUNT, str(folder), "two  words")
    assert (given["TAIZHANG_DATABASE_URL"], given["TAIZHANG_LANGUAGE"]) == ("host=db password=$a b", "en")


def test_another_data_folder_gets_only_the_language_of_the_settings(folder):
    given = read_given(run(folder, TAIZHANG_HOME="/srv/restored"))
    variables = {name: value for name, value in given.items() if name.startswith("TAIZHANG_")}
    assert variables == {"TAIZHANG_HOME": "/srv/restored", "TAIZHANG_LANGUAGE": "zh-hans"}


def test_the_data_folder_of_the_service_gets_the_settings_however_it_is_written(folder):
    assert "TAIZHANG_DATABASE_URL" in read_given(run(folder, TAIZHANG_HOME=f"{folder}/"))


@pytest.mark.skipif(not IS_ROOT, reason="Only root can change the account.")
def test_root_may_call_from_its_own_folder_and_is_told_of_a_file_there(folder):
    private = folder / "private"
    private.mkdir(mode=0o700)
    (private / "members.xlsx").touch()
    assert read_given(run(folder, "doctor", cwd=private))["folder"] == "/"
    refused = run(folder, "import", "district", "members.xlsx", cwd=private)
    assert (refused.returncode, refused.stdout, "cannot read members.xlsx" in refused.stderr) == (1, "", True)
