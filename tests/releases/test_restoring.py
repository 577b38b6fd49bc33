"""The steps of docs/operations.md, carried out as they are written there, on the oldest server that is supported."""

import gzip
import json
import lzma
import os
import subprocess
import sys
import textwrap
from pathlib import Path

import pytest

from taizhang.config.data_folder import demo_mark
from taizhang.config.postgres_server import OLDEST_POSTGRES
from tests import programs

ROOT = Path(__file__).resolve().parents[2]
KEPT = ROOT / "tests" / "releases" / "904d05f"
OLD_SERVER = Path(f"/usr/lib/postgresql/{OLDEST_POSTGRES}/bin")
OPENSSL = "/usr/bin/openssl"
PARTS = ("district.sql", "files.tar", "keys.tar")
pytestmark = [
    pytest.mark.slow,
    pytest.mark.skipif(not OLD_SERVER.exists(), reason=f"PostgreSQL {OLDEST_POSTGRES} is not installed"),
]


def steps(first: str, **places: str) -> str:
    """The lines of the section that begin so, with other places than those of the example."""
    section = (ROOT / "docs" / "operations.md").read_text("utf-8").partition("## Backup and restore")[2]
    [block] = [part for part in section.split("\n\n") if part.startswith(f"    {first}")]
    for place, other in {".venv/bin/taizhang": f"{sys.executable} -m taizhang.config.cli", **places}.items():
        assert place in block, place
        block = block.replace(place, other)
    return textwrap.dedent(block)


def carry_out(script: str, home: Path, backup: Path) -> str:
    places = {"TAIZHANG_HOME": str(home), "BACKUP": str(backup), "TAIZHANG_PG_BIN": str(OLD_SERVER)}
    command = ["bash", "-e", "-o", "pipefail", "-c", script]
    done = subprocess.run(command, cwd=ROOT, env={**os.environ, **places}, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stdout + done.stderr
    return done.stdout


def crypt(content: bytes, key: Path, *options: str) -> bytes:
    command = [OPENSSL, "enc", *options, "-aes-256-cbc", "-pbkdf2", "-pass", f"file:{key}"]
    return subprocess.run(command, input=content, capture_output=True, check=True).stdout


def test_a_backup_is_restored_and_made_again_by_the_documented_steps(tmp_path):
    programs.require("openssl", OPENSSL)
    home, given, made, key = tmp_path / "restored", tmp_path / "given", tmp_path / "made", tmp_path / "backup.key"
    given.mkdir()
    key.write_text("a passphrase of the tests")
    for part in PARTS:
        content = gzip.compress(lzma.decompress((KEPT / f"{part}.xz").read_bytes()), 1)
        (given / f"{part}.gz.enc").write_bytes(crypt(content, key))
    places = {"/srv/backup.key": str(key)}
    said = carry_out(steps("export TAIZHANG_HOME", **{"/srv/restored": str(home)}, **places), home, given)
    assert str(json.loads((KEPT / "expected.json").read_text("utf-8"))["trail"]["count"]) in said
    assert demo_mark(home).exists()  # whose passwords everybody knows, so that it is served to nobody else
    (home / "files" / "imports").mkdir(exist_ok=True)
    (home / "files" / "imports" / "roster.xlsx").write_text("identity numbers")
    carry_out(steps("BACKUP=", **{"/srv/backup/$(date +%F)": str(made), "-C var": f"-C {home}"}, **places), home, made)
    dump, files, _keys = (gzip.decompress(crypt((made / f"{part}.gz.enc").read_bytes(), key, "-d")) for part in PARTS)
    assert b"COPY public.audit_auditentry" in dump and b"COPY public.django_session" not in dump
    assert b"files/evidence" in files and b"roster.xlsx" not in files
