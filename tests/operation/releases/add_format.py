"""Store the district of a new format: that of the last format, upgraded by this commit, with rows of what is new.

tests/releases/README.md shows how to run it.
"""

import json
import lzma
import os
import runpy
import subprocess
import tarfile
import tomllib
from argparse import ArgumentParser
from datetime import date
from io import BytesIO
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

from taizhang.config import cli
from taizhang.config.data_folder import KEY_LENGTHS
from taizhang.config.postgres.binaries import find_binaries
from taizhang.config.postgres.server import OWNER_ROLE, PostgresServer, ensure_running
from taizhang.config.processes import run_taizhang
from tests.operation.releases.stored import FORMATS, STORED_RELEASES

ROOT = STORED_RELEASES.parents[1]
DAY = date(2018, 5, 31)
# The tables of libraries that Taizhang does not use.
NEVER_FILLED = {
    *("account_emailaddress", "account_emailconfirmation", "auth_group", "auth_group_permissions"),
    *("socialaccount_socialapp", "socialaccount_socialtoken"),
}


def main() -> None:
    parser = ArgumentParser(description=__doc__)
    parser.add_argument("adds", help="what the format adds, for the table in tests/releases/README.md")
    parser.add_argument("--rows", type=Path, metavar="SCRIPT", help="a Python file that creates rows of what is new")
    options = parser.parse_args()
    if _run_git("status", "--porcelain", "taizhang"):
        raise SystemExit("Commit the changes in taizhang/ first, because a format is named after its commit.")
    number = max(FORMATS) + 1
    commit = _run_git("rev-parse", "--short=8", "HEAD")
    with TemporaryDirectory(prefix="tz-") as name:
        home = Path(name)
        try:
            _restore_last_format(home)
            files = _build_files(home, options.rows)
        finally:
            PostgresServer(home).halt()
    folder = STORED_RELEASES / f"{number:02}-{commit}"
    folder.mkdir()
    for name, content in files.items():
        (folder / name).write_bytes(content)
    version = tomllib.loads((ROOT / "pyproject.toml").read_text("utf-8"))["project"]["version"]
    with (STORED_RELEASES / "README.md").open("a", encoding="utf-8") as page:
        page.write(f"| {number} | {version} | `{commit}` | {options.adds} |\n")
    print(f"Stored format {number} in {folder}.")


def _restore_last_format(home: Path) -> None:
    """Restore and upgrade the last format in the data folder `home`, and set up Django with it."""
    for name in [name for name in os.environ if name.startswith("TAIZHANG_") and name != "TAIZHANG_PG_BIN"]:
        del os.environ[name]  # They could name a real database.
    os.environ.update(TAIZHANG_HOME=str(home), TAIZHANG_TODAY=str(DAY), TAIZHANG_DEMO="0", TAIZHANG_HOSTS="testserver")
    ensure_running(home)
    run_taizhang("restore", str(FORMATS[max(FORMATS)]))
    run_taizhang("static")
    cli.prepare()


def _build_files(home: Path, script: Path | None) -> dict[str, bytes]:
    """Run the script that adds rows, and return the files of the new format by their names."""
    from tests.operation.releases import reading

    pages = json.loads((FORMATS[max(FORMATS)] / "expected.json").read_text("utf-8"))["pages"]
    if script:
        pages += [[username, address, ""] for username, address in runpy.run_path(str(script)).get("PAGES", ())]
    rows = reading.rows()
    if empty := {table for table, count in rows.items() if not count} - NEVER_FILLED:
        raise SystemExit(f"Create rows in these tables with --rows: {', '.join(sorted(empty))}")
    files = {
        "district.sql.xz": _dump_database(home),
        "files.tar.xz": _pack(home, ["files"]),
        "keys.tar.xz": _pack(home, [f"keys/{name}" for name in KEY_LENGTHS]),
    }
    expected: dict[str, Any] = {"rows": rows, **reading.said(DAY), "pages": pages}
    # Opening a sensitive entry adds to the audit trail, so the pages come last.
    if failures := [f"{address} {status}" for address, status, *_rest in reading.opened(pages) if status != 200]:
        raise SystemExit("These pages do not open:\n" + "\n".join(failures))
    return files | {"expected.json": f"{json.dumps(expected, ensure_ascii=False, indent=1)}\n".encode()}


def _dump_database(home: Path) -> bytes:
    command = [find_binaries() / "pg_dump", "--no-comments", PostgresServer(home).dsn(OWNER_ROLE)]
    dump = subprocess.run(command, check=True, stdout=subprocess.PIPE).stdout
    # An older server does not know this one setting.
    lines = (line for line in dump.splitlines(keepends=True) if not line.startswith(b"SET transaction_timeout"))
    return lzma.compress(b"".join(lines), preset=9 | lzma.PRESET_EXTREME)


def _pack(home: Path, names: list[str]) -> bytes:
    buffer = BytesIO()
    with tarfile.open(fileobj=buffer, mode="w:xz", preset=9) as archive:
        for name in names:
            archive.add(home / name, name)
    return buffer.getvalue()


def _run_git(*arguments: str) -> str:
    return subprocess.check_output(["git", *arguments], cwd=ROOT, text=True).strip()


if __name__ == "__main__":
    main()
