"""A file of Office 97–2003 whose sectors or entries run in a circle is damaged."""

from struct import pack

import pytest

from taizhang.kernel.file_formats.old_office import detect_old_office_format

pytestmark = pytest.mark.child_process
END = -2
FREE = -1


def build_entry(name: str, kind: int, links: tuple[int, int, int], start: int) -> bytes:
    label = f"{name}\0".encode("utf-16-le")
    return pack("<64sHBB3i36xii4x", label, len(label), kind, 1, *links, start, 64)


def build_file(*, next_sector: int = END, sibling: int = FREE) -> bytes:
    """Build a header, and a sector each for the table, the directory, the table of short streams and their bytes."""
    header = b"\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1" + pack("<16x5H10x", 0x3E, 3, 0xFFFE, 9, 6)
    header += pack("<9i", 1, 1, 0, 4096, 2, 1, END, 0, 0)
    directory = build_entry("Root Entry", 5, (FREE, FREE, 1), 3) + build_entry("Workbook", 2, (sibling, FREE, FREE), 0)
    tables = [part.ljust(512, b"\xff") for part in (header, pack("<4i", -3, END, END, END), pack("<i", next_sector))]
    return b"".join((*tables[:2], directory.ljust(512, b"\0"), tables[2], bytes(512)))


@pytest.mark.parametrize(
    ("damage", "expected"), [({}, "excel"), ({"next_sector": 0}, "locked"), ({"sibling": 1}, "locked")]
)
def test_a_circle_ends_the_reading(tmp_path, monkeypatch, damage, expected):
    monkeypatch.setattr("taizhang.kernel.file_formats.old_office.MOST_SECONDS", 1)
    path = tmp_path / "名单.xls"
    path.write_bytes(build_file(**damage))
    assert detect_old_office_format(path) == expected
