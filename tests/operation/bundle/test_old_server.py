"""The bundle does a county's work on a server that has only glibc 2.28 and busybox, and no network."""

import csv
import json
import os
import re
import shutil
import subprocess
import sys
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path
from tempfile import TemporaryDirectory
from urllib.parse import urlencode

import pypdfium2
import pytest
import xlsxwriter

from tests.operation.bundle.old_server import BUSYBOX_PACKAGE, HOME, OldServer, boot_old_server
from tests.operation.releases.stored import FORMATS, unpack_backup
from tests.support import programs
from tools.bundle.commands import run

pytestmark = [pytest.mark.real_clock, pytest.mark.xdist_group("bundle"), pytest.mark.release]
TOP = "/opt/党建 台账/taizhang-moved"
TAIZHANG = "/bin/taizhang"  # a link to the launcher
EARLIER_FORMAT = 5
# bytes.
MEMORY = Path("/dev/shm")
ENOUGH_MEMORY = 6 << 30
# What a server may have set for other software; the locale is not installed.
FOREIGN_SETTINGS = {"PYTHONHOME": "/usr", "PYTHONPATH": "/opt/python37", "LC_ALL": "zh_CN.GBK"}
COMMITTEE = "沁川市教育局机关党委"
BRANCH = "沁川市教育局机关第一党支部"
NAMES = ("王㛃", "刘㑇", "陈㙍", "𠮷明远", "周𬀩")
SETUP = {
    "name": "中共沁川市委员会",
    "short_name": "沁川市委",
    "code": "410999",
    "founded_on": "2018-01-01",
    "rules": "national",
    "system_admin-name": "何建",
    "system_admin-username": "hejian",
    "system_admin-password": "绿水青山2018",
    "system_admin-again": "绿水青山2018",
    "security_admin-name": "刘玉",
    "audit_admin-name": "李佳",
}
WRITE_PDF = f"""
import pathlib
from taizhang.domain.orgs.models import Person
from taizhang.domain.reports.typesetting.document import Document, Form, Paragraph
from taizhang.domain.reports.typesetting.pdf import to_pdf
names = Paragraph(tuple(Person.objects.values_list("name", flat=True)))
document = Document(Form.OFFICIAL, "沁川市委", "名册", (names,))
pathlib.Path("{HOME}/names.pdf").write_bytes(to_pdf(document))
"""
COMPILED_LIBRARIES = (
    *("pyarrow.parquet", "numpy", "typst", "pypdfium2", "quickjs", "opencc", "PIL.Image", "lxml.etree", "psycopg"),
    *("python_calamine", "pydantic_core", "cryptography.fernet", "argon2", "psutil", "yaml", "ssl", "lzma", "ctypes"),
)


@dataclass(frozen=True)
class District:
    """A district that was set up in the browser and has imported its roster."""

    server: OldServer
    setup_page: str
    slips_page: str
    imported: dict[str, object]


@pytest.fixture(scope="module")
def scratch() -> Iterator[Path]:
    """A temporary folder, in memory if possible: the bundle's 20,000 files are written and deleted twice."""
    fits = MEMORY.is_dir() and shutil.disk_usage(MEMORY).free > ENOUGH_MEMORY
    fits = fits and not os.statvfs(MEMORY).f_flag & os.ST_NOEXEC
    with TemporaryDirectory(prefix="tz-bundle-", dir=MEMORY if fits else None) as folder:
        yield Path(folder)


@pytest.fixture(scope="module")
def archive(scratch: Path) -> Path:
    """The bundle, with the fastest compression. The builder refuses an archive that is too large."""
    output = run(sys.executable, "-m", "tools.bundle", "--compression=1", "--output", scratch, TMPDIR=str(scratch))
    return Path(output.splitlines()[-1])


@pytest.fixture(scope="module")
def server(archive: Path, scratch: Path) -> Iterator[OldServer]:
    """The server with the bundle in a renamed folder; if the tests run as root, its account cannot write there."""
    programs.require(*BUSYBOX_PACKAGE)
    with boot_old_server(scratch) as server:
        top = server.locate(TOP)
        top.parent.mkdir()
        top.parent.chmod(0o755)
        run("tar", "-xpzf", archive, "-C", top.parent)
        [unpacked] = top.parent.iterdir()
        assert archive.name.startswith(f"{unpacked.name}-linux-")
        unpacked.rename(top)
        server.locate(TAIZHANG).symlink_to(f"{TOP}/taizhang")
        yield server


@pytest.fixture(scope="module")
def district(server: OldServer) -> Iterator[District]:
    """The district in the default data folder, while the site runs."""
    with server.serve(TAIZHANG, "serve", "--empty", "--no-jobs", **FOREIGN_SETTINGS) as output:
        page = server.fetch("/setup/")
        [code] = re.findall(r"(?:[0-9a-f]{4}-){3}[0-9a-f]{4}", output)
        token = "t" * 32
        form = urlencode({**SETUP, "setup_code": code, "csrfmiddlewaretoken": token})
        slips = server.fetch("/setup/", "--header", f"Cookie: csrftoken={token}", "--post-data", form)
        yield District(server, page, slips, import_roster(server))


def invent_id_number(serial: int) -> str:
    """Return a number that a real district accepts and that nobody has: its county does not exist."""
    digits = f"{SETUP['code']}19800229{serial:03d}"
    weighted = sum(int(digit) * 2 ** (len(digits) - place) for place, digit in enumerate(digits))
    return digits + "10X98765432"[weighted % 11]  # the check character of GB 11643


def import_roster(server: OldServer) -> dict[str, object]:
    tables = {
        "/tmp/组织.xlsx": [
            ("党组织全称", "上级党组织", "类别", "成立时间"),
            (COMMITTEE, SETUP["name"], "党委", "2018-01-01"),
            (BRANCH, COMMITTEE, "党支部", "2018-01-01"),
        ],
        "/tmp/名册.xlsx": [
            ("姓名", "公民身份号码", "人员类别", "所在党支部", "入党日期", "转正日期"),
            *(
                (name, invent_id_number(serial), "正式党员", BRANCH, "2005-07-01", "2006-07-01")
                for serial, name in enumerate(NAMES, start=1)
            ),
        ],
    }
    for path, rows in tables.items():
        with xlsxwriter.Workbook(server.locate(path)) as workbook:
            sheet = workbook.add_worksheet()
            for number, row in enumerate(rows):
                sheet.write_row(number, 0, row)
        server.locate(path).chmod(0o644)
    return json.loads(server.run(TAIZHANG, "import", "district", *tables, "--json").splitlines()[-1])


def query(server: OldServer, statement: str, **variables: str) -> list[str]:
    return server.run(TAIZHANG, "shell", "psql", "-At", "-c", statement, **variables).splitlines()


def test_the_checksums_cover_the_archive_and_every_file_in_it(archive: Path, server: OldServer) -> None:
    subprocess.run(["sha256sum", "-c", f"{archive.name}.sha256"], cwd=archive.parent, check=True)
    top = server.locate(TOP)
    checked = subprocess.run(["sha256sum", "-c", "SHA256SUMS"], cwd=top, check=True, capture_output=True, text=True)
    files = [path for path in top.rglob("*") if path.is_file() and not path.is_symlink()]
    assert len(checked.stdout.splitlines()) == len(files) - 1


def test_it_has_the_documents_and_lists_its_components_with_their_licences(server: OldServer) -> None:
    top = server.locate(TOP)
    wanted = ("deploy/taizhang.service", "docs/operations.zh-CN.md", "packs/national.yaml", "README.zh-CN.md", "NOTICE")
    assert [name for name in wanted if not (top / name).exists()] == []
    with (top / "components.csv").open(encoding="utf-8") as file:
        components = {row["name"]: row for row in csv.DictReader(file)}
    assert {"python", "postgresql", "Django", "echarts", "fonts-hanazono"} <= components.keys()
    assert [name for name, row in components.items() if not (row["version"] and row["licence"])] == []
    # SQLite is in the public domain, and the wheel of the calendar names its licence without containing the text.
    assert {name for name, row in components.items() if not row["licence_folder"]} <= {"libsqlite", "chinesecalendar"}
    assert "PostgreSQL" in (top / components["postgresql"]["licence_folder"] / "COPYRIGHT").read_text()
    copyleft = {name: row for name, row in components.items() if "GPL" in row["licence"]}
    # The files of a font are their own source.
    assert [name for name, row in copyleft.items() if row["version"] not in row["exact_source"]] == ["fandol"]
    assert list((top / copyleft["libgcc"]["licence_folder"] / "recipe").rglob("*.patch"))
    assert {"keyutils", "libxcrypt1", "lxml-libiconv"} <= copyleft.keys()
    [keyutils] = top.glob("runtime/lib/python3.??/site-packages/psycopg_binary.libs/libkeyutils-*")
    assert keyutils.samefile(top / "runtime" / "lib" / "libkeyutils.so.1")


def test_every_compiled_library_loads_as_the_first_one(server: OldServer) -> None:
    for module in COMPILED_LIBRARIES:
        server.run(f"{TOP}/runtime/bin/python", "-B", "-c", f"import {module}")


def test_a_district_is_set_up_and_imports_its_roster(district: District) -> None:
    [style_sheet, *_others] = re.findall(r'href="(/static/[^"]+\.css)"', district.setup_page)
    assert district.server.fetch(style_sheet)
    assert "刘玉" in district.slips_page
    assert district.imported["refused"] == []
    assert set(query(district.server, "SELECT name FROM orgs_person")) >= {*NAMES, "何建"}


def test_the_database_has_time_zones_and_searches_chinese(district: District) -> None:
    statement = "SELECT timestamptz '2027-01-01 00:00Z' AT TIME ZONE 'Asia/Shanghai', show_trgm('党支部') <> '{}'"
    assert query(district.server, statement) == ["2027-01-01 08:00:00|t"]


def test_a_pdf_prints_rare_names(district: District) -> None:
    district.server.run(TAIZHANG, "django", "shell", "--no-imports", "-c", WRITE_PDF)
    [page] = pypdfium2.PdfDocument(district.server.locate(f"{HOME}/names.pdf").read_bytes())
    text = "".join(page.get_textpage().get_text_range().split())
    assert [name for name in NAMES if name not in text] == []
    assert "〓" not in text


def test_doctor_finds_nothing_wrong_with_the_machine(district: District) -> None:
    remarks = json.loads(district.server.run(TAIZHANG, "doctor", "--json", codes=(0, 1)))["remarks"]
    own = [remark for remark in remarks if remark["part"] in {"machine", "folder", "database"}]
    assert [remark for remark in own if remark["state"] != "well"] == []
    assert any("Asia/Shanghai" in remark["sentence"] for remark in own)


def test_a_backup_is_restored_into_another_folder(district: District) -> None:
    files = (f"{HOME}/monday.backup", "--keys", f"{HOME}/taizhang.keys")
    other = {"TAIZHANG_HOME": f"{HOME}/恢复 演练"}
    district.server.run(TAIZHANG, "backup", *files)
    district.server.run(TAIZHANG, "restore", *files, **other)  # It ends with `verify`.
    assert set(query(district.server, "SELECT name FROM orgs_person", **other)) >= set(NAMES)


def test_an_earlier_stored_format_is_upgraded(server: OldServer) -> None:
    unpack_backup(EARLIER_FORMAT, server.locate("/tmp/earlier"))
    run("chmod", "-R", "a+rX", server.locate("/tmp/earlier"))
    other = {"TAIZHANG_HOME": f"{HOME}/upgraded"}
    server.run(TAIZHANG, "restore", "/tmp/earlier", **other)
    rows = json.loads((FORMATS[EARLIER_FORMAT] / "expected.json").read_text("utf-8"))["rows"]
    # The upgrade adds a person for each stored application.
    stored = query(server, "SELECT count(*) FROM orgs_person WHERE applicant_of_id IS NULL", **other)
    assert stored == [str(rows["orgs_person"])]
