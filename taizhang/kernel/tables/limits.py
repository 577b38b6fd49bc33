"""The size limits for files that are read as tables, and the refusals of files that cannot be read."""

from pathlib import Path

from taizhang.kernel.errors import N_, Refused, Word

MOST_BYTES = 50 * 1024 * 1024
MOST_UNPACKED = 300 * 1024 * 1024  # In bytes. 50,000 rows of 25 columns unpack to about 60 MB.
MOST_ROWS = 50_000
MOST_COLUMNS = 100
# The limit for all sheets of a workbook, including the empty cells between values.
MOST_CELLS = 2 * MOST_ROWS * MOST_COLUMNS
CHUNK = 1024 * 1024  # bytes

MARKS = (
    (b"%PDF", N_("a PDF document")),
    (b"\xff\xd8\xff", N_("a picture")),
    (b"\x89PNG", N_("a picture")),
    (b"PK\x03\x04", N_("another type of compressed file")),
    (b"<", N_("a web page or other marked-up text")),
)


class SheetTooLarge(Refused):
    """The refusal of a sheet with too many rows or columns."""

    def name_sheet(self, name: str) -> Refused:
        """Return this refusal for the sheet `name` of a workbook, whose other sheets may be all that is needed."""
        rule = N_("The sheet “{name}” has more than {most} columns.")
        if self.code == "imports.rows":
            rule = N_("The sheet “{name}” has more than {most} rows.")
        remedy = N_("If you do not need it, hide it. Otherwise delete what lies beyond its list, or split it.")
        return Refused(rule, remedy, code=self.code, name=name, **self.values)


def check_size(path: Path) -> None:
    """Refuse a file that is larger than `MOST_BYTES`."""
    if path.stat().st_size > MOST_BYTES:
        raise too_large()


def refuse_empty() -> Refused:
    """Build the refusal of a file that has no data rows."""
    return Refused(
        N_("This file has no data rows."),
        N_("Fill in at least one row below the headings."),
        code="imports.empty",
    )


def too_many_rows() -> SheetTooLarge:
    """Return the refusal of a file with more rows than one import takes."""
    return SheetTooLarge(
        N_("This file has more than {most} rows. You can import up to {most} rows at a time."),
        N_("If the list is shorter, delete all rows below it. Otherwise split it, for example by street."),
        code="imports.rows",
        most=f"{MOST_ROWS:,}",
    )


def too_many_columns() -> SheetTooLarge:
    """Build the refusal of a sheet with more than `MOST_COLUMNS` columns."""
    return SheetTooLarge(
        N_("This sheet has more than {most} columns. You can import up to {most} columns at a time."),
        N_("Remove the columns you do not need, including empty ones."),
        code="imports.columns",
        most=MOST_COLUMNS,
    )


def too_large() -> Refused:
    """Return the refusal of a file with more bytes than one import takes."""
    return Refused(
        N_("This file is larger than {most} MB. You can import up to {most} MB at a time."),
        N_("Remove the pictures, or split the file, for example into one file for each street."),
        code="imports.bytes",
        most=MOST_BYTES // 1024 // 1024,
    )


def too_large_unpacked() -> Refused:
    """Build the refusal of a workbook that would exceed the size limit once it is unzipped."""
    return Refused(
        N_("When unpacked, this workbook is far larger than a roster needs."),
        N_("Copy the rows into a new workbook and upload it."),
        code="imports.bomb",
    )


def too_costly() -> Refused:
    """Build the refusal of a file whose reading exceeded the limit on time or memory."""
    return Refused(
        N_("Reading this file takes too much time or memory."),
        N_("Copy only the table that you need into a new workbook, and shorten very long texts."),
        code="imports.bomb",
    )


def damaged() -> Refused:
    """Return the refusal of a workbook that its reader cannot open."""
    return Refused(
        N_("This workbook is damaged and cannot be read."),
        N_("Open it, save it again as “Excel workbook (.xlsx)” and upload it."),
        code="imports.damaged",
    )


def no_workbook(path: Path) -> Refused:
    """Build the refusal for a file that holds no table, naming the file type that its content suggests."""
    with path.open("rb") as file:
        head = file.read(CHUNK)
    if not head.strip():
        return refuse_empty()
    return Refused(
        N_("This file has no table that can be read. Its content looks like {kind}."),
        N_("Open it in the program that created it, save it as “Excel workbook (.xlsx)” and upload it."),
        code="imports.no-workbook",
        kind=kind_of(head),
    )


def kind_of(head: bytes) -> Word:
    """Return a translatable name for a file's type, such as "a PDF document", from its first bytes."""
    return Word(
        next(
            (kind for mark, kind in MARKS if head.startswith(mark)),
            N_("unknown binary data") if b"\0" in head else N_("plain text"),
        )
    )


def locked() -> Refused:
    """Return the refusal of a workbook with a password."""
    return Refused(
        N_("This workbook is password-protected and cannot be opened."),
        N_("Save it without the password, then upload it."),
        code="imports.locked",
    )
