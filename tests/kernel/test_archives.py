"""No file from outside fills the memory, whichever reader gets it."""

import ast
import struct
import tracemalloc
import zipfile
import zlib
from functools import cache
from io import BytesIO
from pathlib import Path

import pytest
import xlsxwriter

from taizhang.domain.imports.files.storage import split_upload
from taizhang.domain.records.evidence.formats import detect_file_kind
from taizhang.domain.reports import pdf_reader
from taizhang.domain.reports.files import find_code, has_same_content
from taizhang.domain.reports.word_file import read_wording_file
from taizhang.kernel.errors import Refused
from taizhang.kernel.file_formats.archives import (
    MOST_LISTED,
    ArchiveError,
    OversizedArchive,
    UnreadableArchive,
    open_archive,
)
from taizhang.kernel.file_formats.origins import read_origin
from taizhang.kernel.system import isolation
from taizhang.kernel.tables.cells import Sheet
from taizhang.kernel.tables.files import read_sheets
from taizhang.kernel.tables.readers import workbooks
from taizhang.modules.exams.files import read_questions
from tests.support.plugins.file_readers import run_directly

pytestmark = [pytest.mark.child_process, pytest.mark.slow]
PACKAGE = Path(__file__).resolve().parents[2] / "taizhang"
MB = 1024 * 1024
CODE = "a" * 64
CELL = "<c><v>1</v></c>"
OFFICE = ("[Content_Types].xml", "xl/workbook.xml", "word/document.xml", "customXml/item1.xml", "docProps/custom.xml")
METHODS = {"bzip2": zipfile.ZIP_BZIP2, "lzma": zipfile.ZIP_LZMA, "deflate": zipfile.ZIP_DEFLATED}
# Whatever unpacks by itself, with the only files that may use it.
UNPACKERS = {
    "zipfile": {
        "kernel/file_formats/archives.py",
        "modules/filling/files/workbooks/package.py",  # writes
        "domain/imports/files/storage.py",  # writes
        "kernel/file_formats/zip_streams.py",  # writes
        "kernel/file_formats/sheet_rows.py",  # writes
        *(f"domain/archives/{name}.py" for name in ("storage", "packing")),  # write
        "domain/archives/verification.py",  # only a command reads the operator's own file, of any size, as a stream
        "domain/reports/typesetting/word_styles.py",  # what was typeset here
    },
    "docx.Document": {
        "domain/reports/templates.py",  # an empty document
        *(f"domain/reports/typesetting/{name}.py" for name in ("word", "word_styles", "measurements")),  # typeset here
        *(f"domain/reports/typesetting/{name}.py" for name in ("book_styles", "book_word")),  # an empty book
    },
    "python_calamine": {"kernel/tables/readers/cell_values.py"},  # a repacked copy
    "pypdfium2": {"domain/reports/pdf_reader.py", "domain/reports/typesetting/measurements.py"},
    # Backups are the operator's own files, of any size, and are read as streams.
    **dict.fromkeys(
        ("tarfile", "gzip"),
        frozenset(
            f"config/backups/{name}.py" for name in ("archive", "completeness", "making", "restoring", "sources")
        ),
    ),
    "lzma": {"config/backups/sources.py", "core/rule_files/origins.py"},  # a backup, and the supplied texts
    "openpyxl": {  # It reads formulas and writes converted forms, but opens no file.
        *(
            f"modules/filling/files/workbooks/{name}.py"
            for name in ("areas", "arithmetic", "book", "strings", "values")
        ),
        *(
            f"modules/filling/files/workbooks/old/{name}.py"
            for name in ("conversion", "formulas", "settings", "styles")
        ),
        *(f"modules/filling/files/workbooks/{name}.py" for name in ("calculator", "ranges", "worksheet")),
    },
    **dict.fromkeys(("openpyxl.load_workbook", "bz2", "shutil.unpack_archive"), frozenset()),
}


def pack(parts, method=zipfile.ZIP_DEFLATED):
    file = BytesIO()
    with zipfile.ZipFile(file, "w", method) as archive:
        for name, content in parts:
            archive.writestr(name, content)
    return file.getvalue()


@cache
def packed_zeros(method):
    file = pack([("a", bytes(24 * MB))], method)
    return file[31 : file.rindex(b"PK\x01\x02")]


def lying(names, method):
    """Each part holds 24 MB and announces 100 bytes, with their true checksum."""
    file = bytearray(pack([(name, packed_zeros(method)) for name in names], zipfile.ZIP_STORED))
    with zipfile.ZipFile(BytesIO(file)) as archive:
        listed = archive.start_dir
        for part in archive.infolist():
            for start in (part.header_offset + 8, listed + 10):
                struct.pack_into("<H4xIII", file, start, method, zlib.crc32(bytes(100)), part.compress_size, 100)
            listed += 46 + len(part.filename)
    return bytes(file)


def outcome(reader, path):
    """Return what a reader answers or the code of its refusal, and the most memory that it took."""
    tracemalloc.start()
    try:
        return reader(path), tracemalloc.get_traced_memory()[1]
    except Refused as refusal:
        return refusal.code, tracemalloc.get_traced_memory()[1]
    finally:
        tracemalloc.stop()


@pytest.mark.parametrize("method", METHODS)
@pytest.mark.parametrize(
    ("reader", "names", "expected"),
    [
        (read_sheets, OFFICE, "imports.no-workbook"),
        (read_origin, OFFICE, None),
        (read_questions, OFFICE, "templates.no-word"),
        (lambda path: read_wording_file(path.read_bytes()), OFFICE, "templates.no-word"),
        (lambda path: detect_file_kind(path, "方案.docx"), OFFICE, "evidence.damaged"),
        (lambda path: find_code(path.read_bytes()), OFFICE, ""),
        (lambda path: has_same_content(path.read_bytes(), path.read_bytes()), OFFICE, False),
        (lambda path: split_upload("名册.zip", BytesIO(path.read_bytes())), ("a.csv",), "imports.archive"),
    ],
    ids=["table", "origin", "questions", "template", "evidence", "code", "comparison", "district"],
)
def test_parts_with_a_false_size_are_refused_in_little_memory(tmp_path, method, reader, names, expected):
    import docx  # noqa: F401  # loading it is not what is measured

    path = tmp_path / "sent.docx"
    path.write_bytes(lying(names, METHODS[method]))
    answer, peak = outcome(reader, path)
    assert answer == expected
    assert peak < 10 * MB


def test_the_list_of_content_types_is_not_unpacked_before_its_size_is_checked(tmp_path):
    path = tmp_path / "sent"
    path.write_bytes(pack([(OFFICE[0], bytes(24 * MB)), (OFFICE[1], b"")]))
    answer, peak = outcome(read_sheets, path)
    assert (answer, peak < 10 * MB) == ("imports.bomb", True)


def test_an_endless_list_of_parts_is_refused_before_it_is_read():
    with pytest.raises(OversizedArchive), open_archive(b"PK\x01\x02" * (MOST_LISTED + 1), most=MB):
        pass


@pytest.mark.filterwarnings("ignore:Duplicate name")
def test_two_parts_of_one_name_are_refused():
    with pytest.raises(UnreadableArchive), open_archive(pack([("a", b"1"), ("a", b"2")]), most=MB):
        pass


def test_libraries_get_the_checked_parts_and_nothing_else():
    hidden = pack([("hidden", b"another reader might begin here")])
    with (
        open_archive(hidden + pack([("名册", b"1" * 99), ("folder/", b"")]), most=MB) as archive,
        archive.repack() as file,
    ):
        assert b"hidden" not in file.read()
        with zipfile.ZipFile(file) as copy:
            assert {name: copy.read(name) for name in copy.namelist()} == {"名册": b"1" * 99}


def test_any_damaged_byte_gives_the_content_or_a_refusal():
    whole = pack([("名册", b"content " * 20)])
    for place in range(len(whole)):
        for value in (0, 1, 0x80, 0xFF):
            try:
                with open_archive(whole[:place] + bytes([value]) + whole[place + 1 :], most=MB) as archive:
                    assert {archive.read(name) for name in archive.sizes} <= {b"content " * 20}
            except ArchiveError:
                continue


def test_many_sheets_with_a_value_in_a_far_corner_are_refused(tmp_path, monkeypatch):
    monkeypatch.setattr(workbooks, "MOST_CELLS", 25_000)
    monkeypatch.setattr(isolation, "run_in_child", run_directly)  # A child process would have the real limit.
    with xlsxwriter.Workbook(tmp_path / "sent") as book:
        for _sheet in range(3):
            book.add_worksheet().write(99, 99, 1)
    assert outcome(read_sheets, tmp_path / "sent")[0] == "imports.bomb"


@pytest.mark.parametrize(
    ("rows", "strings", "expected"),
    [
        ('<row><c t="s"><v>0</v></c></row>' * 2000, f"><si><t>{'x' * MB}</t></si>", "imports.bomb"),
        (f"<row>{CELL * 5000}</row>" + f"<row>{CELL}</row>" * 10_000, ">", "imports.bomb"),
        (f"<row>{CELL}</row>", ' uniqueCount="2000000000">', [Sheet("Sheet1", [[1.0]])]),
        (f'<row>{CELL}<c r="A1000000" t="e"/></row>', ">", "imports.rows"),
    ],
    ids=["one long text in every cell", "cells without places", "a false count", "an error far out"],
)
def test_a_small_workbook_that_asks_for_gigabytes_does_not_get_them(tmp_path, rows, strings, expected):
    path = tmp_path / "sent"
    with xlsxwriter.Workbook(path) as book:
        book.add_worksheet().write(0, 0, "a")
    with zipfile.ZipFile(path) as archive:
        parts = {name: archive.read(name) for name in archive.namelist()}
    parts["xl/worksheets/sheet1.xml"] = f"<worksheet><sheetData>{rows}</sheetData></worksheet>"
    parts["xl/sharedStrings.xml"] = f"<sst{strings}</sst>"
    path.write_bytes(pack(parts.items()))
    answer, peak = outcome(read_sheets, path)
    assert (answer, peak < 10 * MB) == (expected, True)


def test_a_word_file_of_countless_tags_is_refused_before_they_are_read():
    with pytest.raises(Refused, match="too large to read"):
        read_wording_file(pack([("word/document.xml", b"<a/>" * 1_000_000)]))


def pdf(attachment=b"", side=100):
    stream = zlib.compress(attachment, 1)
    return b"""%%PDF-1.7
1 0 obj <</Type/Catalog /Pages 2 0 R /Names <</EmbeddedFiles <</Names [(a) <</F (a) /EF <</F 4 0 R>> >>]>> >> >> endobj
2 0 obj <</Type/Pages /Kids [3 0 R] /Count 1>> endobj
3 0 obj <</Type/Page /Parent 2 0 R /MediaBox [0 0 %d %d]>> endobj
4 0 obj <</Filter/FlateDecode /Length %d>> stream\n%s\nendstream endobj
trailer <</Root 1 0 R>>""" % (side, side, len(stream), stream)


def test_a_pdf_is_read_within_limits_of_memory():
    assert find_code(pdf(f'"code": "{CODE}"'.encode())) == CODE
    assert len(pdf_reader.hash_pdf_pages(pdf())) == 1
    assert pdf_reader.hash_pdf_pages(pdf(side=14_000)) == []  # 590 MB as a picture


def used_names(tree):
    for node in ast.walk(tree):
        if isinstance(node, ast.Import):
            yield from (alias.name.partition(".")[0] for alias in node.names)
        elif isinstance(node, ast.ImportFrom) and node.module:
            yield node.module.partition(".")[0]
            yield from (f"{node.module}.{alias.name}" for alias in node.names)
        elif isinstance(node, ast.Attribute) and isinstance(node.value, ast.Name):
            yield f"{node.value.id}.{node.attr}"


def test_archives_are_opened_by_one_function():
    words = {name.rpartition(".")[2] for name in UNPACKERS}
    sources = {path.relative_to(PACKAGE).as_posix(): path.read_text("utf-8") for path in PACKAGE.rglob("*.py")}
    used = [
        (file, name)
        for file, source in sources.items()
        if any(word in source for word in words)
        for name in set(used_names(ast.parse(source))) & UNPACKERS.keys()
    ]
    assert [(file, name) for file, name in used if file not in UNPACKERS[name]] == [], (
        "use kernel.file_formats.archives"
    )
    calls = [
        node for node in ast.walk(ast.parse(sources["domain/imports/files/storage.py"])) if isinstance(node, ast.Call)
    ]
    assert all("'w'" in ast.unparse(call) for call in calls if ast.unparse(call.func).endswith("ZipFile"))
