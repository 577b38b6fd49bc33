"""The launcher says why a machine does not fit, and shields the program from the machine's settings."""

import platform
import shutil
import subprocess
from pathlib import Path

import pytest

from tools.bundle.build import write_launcher

MACHINE = platform.machine()


def write_script(path: Path, body: str) -> None:
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(f"#!/bin/sh\n{body}\n")
    path.chmod(0o755)


def make_bundle(folder: Path, *, machine: str = MACHINE, glibc: str = "2.28") -> Path:
    """Return the launcher of a bundle whose Python prints its arguments and environment."""
    top = folder / "党建 台账"
    python = f'[ "$1" = -Sc ] && echo "glibc {glibc}" && exit; printf "%s\\n" "$0" "$@"; env'
    write_script(top / "runtime" / "bin" / "python3", python)
    write_launcher(top, machine)
    return top / "taizhang"


def launch(launcher: Path, *arguments: str, **variables: str) -> subprocess.CompletedProcess[str]:
    environment = {"PATH": "/usr/bin:/bin", **variables}
    return subprocess.run([launcher, *arguments], env=environment, cwd="/", capture_output=True, text=True)


def assert_refused(result: subprocess.CompletedProcess[str], *words: str) -> None:
    chinese, english = result.stderr.splitlines()[-2:]
    assert (result.returncode, result.stdout, "请" in chinese) == (1, "", True)
    assert [word for word in words if word not in chinese or word not in english] == []


def test_another_processor_is_refused(tmp_path: Path) -> None:
    assert_refused(launch(make_bundle(tmp_path, machine="loongarch64")), "loongarch64", MACHINE)


def test_a_processor_without_the_instructions_of_numpy_is_refused(tmp_path: Path) -> None:
    write_script(tmp_path / "bin" / "uname", "echo x86_64")
    write_script(tmp_path / "bin" / "grep", f'echo "flags: sse2 pni" | {shutil.which("grep")} "$1" "$2"')
    assert_refused(launch(make_bundle(tmp_path, machine="x86_64"), PATH=f"{tmp_path}/bin:/usr/bin:/bin"), "SSE4.2")


@pytest.mark.parametrize("glibc", ["2.5", "2.17", "2.27"])
def test_an_older_glibc_is_refused(tmp_path: Path, glibc: str) -> None:
    assert_refused(launch(make_bundle(tmp_path, glibc=glibc)), "glibc 2.28", f"glibc {glibc}")


@pytest.mark.parametrize("glibc", ["2.28", "2.40.9000"])
def test_the_arguments_reach_the_program_through_a_link(tmp_path: Path, glibc: str) -> None:
    launcher = make_bundle(tmp_path, glibc=glibc)
    (tmp_path / "link").symlink_to(launcher.relative_to(tmp_path))
    lines = launch(tmp_path / "link", "import", "党员 名册.xlsx").stdout.splitlines()
    assert lines[:5] == [
        f"{launcher.parent}/runtime/bin/python3",
        "-m",
        "taizhang.config.cli",
        "import",
        "党员 名册.xlsx",
    ]


def test_a_python_that_cannot_run_is_explained(tmp_path: Path) -> None:
    launcher = make_bundle(tmp_path)
    (launcher.parent / "runtime" / "bin" / "python3").chmod(0o644)
    assert_refused(launch(launcher), "python3", "2.28")


def test_settings_for_other_software_are_removed_and_ours_are_kept(tmp_path: Path) -> None:
    foreign = dict.fromkeys(("PYTHONHOME", "PYTHONPATH", "LD_LIBRARY_PATH", "DJANGO_SETTINGS_MODULE"), "/foreign")
    output = launch(make_bundle(tmp_path), **foreign, TAIZHANG_HOME="/data", SSL_CERT_FILE="/own.pem").stdout
    assert "/foreign" not in output
    assert {"TAIZHANG_HOME=/data", "SSL_CERT_FILE=/own.pem"} <= set(output.splitlines())


@pytest.mark.parametrize(("locale", "is_chinese"), [("zh_CN.GBK", True), ("zh_CN.gb18030", True), ("en_GB", False)])
def test_a_terminal_with_a_chinese_encoding_gets_it(tmp_path: Path, locale: str, is_chinese: bool) -> None:
    assert ("PYTHONIOENCODING=gb18030" in launch(make_bundle(tmp_path), LANG=locale).stdout) is is_chinese
