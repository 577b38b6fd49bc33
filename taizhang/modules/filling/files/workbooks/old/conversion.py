"""Convert an old .xls workbook by copying it from xlrd to openpyxl, and report what is lost.

`convert` is the entry point. In the helpers, `book` and `source` are xlrd's workbook and sheet, and `workbook` and
`target` are openpyxl's. xlrd counts rows and columns from 0, and openpyxl from 1.

xlrd gives the values, styles, sizes, comments and links. Formulas, validation rules, page settings and protection are
read from the file's raw binary "records" (`records.py`), whose format is called BIFF. A formula is stored there as
"tokens", which `formulas.py` decompiles into text. For whatever cannot be copied, a message is added to
`Conversion.losses`.
"""

from contextlib import suppress
from dataclasses import dataclass, field
from io import BytesIO, StringIO
from struct import unpack_from
from typing import Any

import xlrd
from openpyxl import Workbook
from openpyxl.comments import Comment
from openpyxl.utils.cell import get_column_letter
from openpyxl.utils.datetime import MAC_EPOCH
from openpyxl.workbook.defined_name import DefinedName
from openpyxl.worksheet.cell_range import MultiCellRange
from openpyxl.worksheet.hyperlink import Hyperlink

from taizhang.kernel.errors import N_
from taizhang.kernel.file_formats.sheet_rows import encode_text
from taizhang.kernel.tables.readers.old_workbooks import decrypt
from taizhang.modules.filling.files.structure import Place
from taizhang.modules.filling.files.workbooks.areas import REFERENCE, Area
from taizhang.modules.filling.files.workbooks.guard import oversized
from taizhang.modules.filling.files.workbooks.old import settings
from taizhang.modules.filling.files.workbooks.old.formulas import BIFF8, COLUMNS, decompile
from taizhang.modules.filling.files.workbooks.old.records import Record, Records, read_number, read_records
from taizhang.modules.filling.files.workbooks.old.styles import TWIPS, OldStyles

CONVERTED = N_("This form has an old format (.xls or .et). The filled form is an .xlsx file.")
FORMULAS_LOST = N_("Some formulas cannot be converted and are removed. To keep them, save the form as .xlsx first.")
DRAWINGS_LOST = N_("Pictures, shapes, charts and controls are removed. To keep them, save the form as .xlsx first.")
RULES_LOST = N_(
    "Some conditional formats, validation rules, names or pivot tables are removed. "
    "To keep them, save the form as .xlsx first."
)
MOST_STORED = 150_000  # The most rows and cells in all sheets.
WIDTH_UNITS = 256  # The units of column width in one digit.
# This token, followed by a row and a column, refers to a formula that several cells share.
SHARED_TOKEN = b"\x01"
# The object type of a comment, and the flag that marks the arrows of filters and lists.
COMMENT_OBJECT = 0x19
AUTOMATIC_OBJECT = 0x100
UNCONVERTED = (Record.CONDITIONAL_FORMAT, Record.NEW_CONDITIONAL_FORMAT, Record.PIVOT_TABLE)


@dataclass(slots=True)
class Conversion:
    """The result of converting an old workbook: the .xlsx content, and messages about what was lost."""

    content: bytes = b""
    losses: list[str] = field(default_factory=list)
    # The cells whose formulas were lost, keyed by the name of the sheet.
    emptied: dict[str, list[Place]] = field(default_factory=dict)


def convert(content: bytes) -> Conversion:
    """Convert an old workbook to .xlsx."""
    book = _open(content)
    if sum(1 + sheet.row_len(row) for sheet in book.sheets() for row in range(sheet.nrows)) > MOST_STORED:
        raise oversized()
    conversion = Conversion(losses=[CONVERTED])
    workbook = Workbook()
    workbook.remove(workbook.active)
    styles = OldStyles(book, workbook)
    for source in book.sheets():
        target = workbook.create_sheet(source.name)
        _copy_cells(source, target, styles)
        _copy_dimensions(source, target, styles)
        _copy_annotations(source, target)
        _copy_records(source, target, conversion)
    _copy_names(book, workbook, conversion)
    _copy_book_settings(book, workbook, conversion)
    file = BytesIO()
    workbook.save(file)
    conversion.content = file.getvalue()
    return conversion


def _open(content: bytes) -> Any:
    """Open an old workbook with xlrd, decrypting it if necessary.

    `on_demand` is set because xlrd otherwise discards the raw records.
    """
    options = {"formatting_info": True, "ragged_rows": True, "ignore_workbook_corruption": True, "on_demand": True}
    with suppress(xlrd.XLRDError):
        return xlrd.open_workbook(file_contents=content, logfile=StringIO(), **options)
    return xlrd.open_workbook(file_contents=decrypt(content), logfile=StringIO(), **options)


def _copy_book_settings(book: Any, workbook: Any, conversion: Conversion) -> None:
    records = read_records(book, book.base)
    workbook.active = next((sheet.number for sheet in book.sheets() if not sheet.visibility), 0)
    workbook.properties.creator = None
    if book.datemode:
        workbook.epoch = MAC_EPOCH
    if read_number(records, Record.PROTECT):
        workbook.security.lockStructure = True
    if password := read_number(records, Record.PASSWORD):
        workbook.security.set_workbook_password(f"{password:04X}", already_hashed=True)
    if len(records[Record.SHEET]) > book.nsheets:  # xlrd skips sheets that are charts.
        conversion.losses.append(DRAWINGS_LOST)


def _copy_cells(source: Any, target: Any, styles: OldStyles) -> None:
    for row in range(source.nrows):
        for column, old in enumerate(source.row(row)):
            if old.ctype == xlrd.XL_CELL_EMPTY:
                continue
            cell = target.cell(row + 1, column + 1)
            styles.apply(old.xf_index, cell)
            runs = source.rich_text_runlist_map.get((row, column))
            cell.value = styles.build_rich_text(old.value, old.xf_index, runs) if runs else _convert_value(old)
            if old.ctype == xlrd.XL_CELL_TEXT:
                cell.data_type = "s"  # The text stays a string even if it begins with an equals sign.
    # xlrd's ends are exclusive. An `Area` has inclusive ends, and counts rows from 1 and columns from 0.
    merges = (Area(top + 1, left, bottom, right - 1) for top, bottom, left, right in source.merged_cells)
    target.merged_cells = MultiCellRange(" ".join(map(str, merges)))


def _convert_value(old: Any) -> Any:
    if old.ctype == xlrd.XL_CELL_ERROR:
        return xlrd.error_text_from_code.get(old.value)
    if old.ctype == xlrd.XL_CELL_BOOLEAN:
        return bool(old.value)
    return (encode_text(old.value) or None) if isinstance(old.value, str) else old.value


def _copy_dimensions(source: Any, target: Any, styles: OldStyles) -> None:
    target.sheet_format.baseColWidth = source.defcolwidth
    if source.standardwidth:
        target.sheet_format.defaultColWidth = source.standardwidth / WIDTH_UNITS
    if source.default_row_height:
        target.sheet_format.defaultRowHeight = source.default_row_height / TWIPS
        target.sheet_format.customHeight = bool(source.default_row_height_mismatch)
    for number in sorted(source.colinfo_map.keys() & range(COLUMNS)):
        old = source.colinfo_map[number]
        column = target.column_dimensions[get_column_letter(number + 1)]
        column.width = old.width / WIDTH_UNITS
        column.hidden = bool(old.hidden)
        column.outlineLevel = old.outline_level
        styles.apply(old.xf_index, column)
    for number, old in source.rowinfo_map.items():
        row = target.row_dimensions[number + 1]
        row.height = old.height / TWIPS if old.height_mismatch else None
        row.hidden = bool(old.hidden)
        row.outlineLevel = old.outline_level
        if old.has_default_xf_index:
            styles.apply(old.xf_index, row)


def _copy_annotations(source: Any, target: Any) -> None:
    for (row, column), note in source.cell_note_map.items():
        target.cell(row + 1, column + 1).comment = Comment(encode_text(note.text), note.author)
    for link in source.hyperlink_list:
        cell = target.cell(link.frowx + 1, link.fcolx + 1)
        if cell.value is not None:  # openpyxl would write the address into an empty cell.
            address = link.url_or_path
            address = address.decode("gb18030", "replace") if isinstance(address, bytes) else address
            cell.hyperlink = Hyperlink(cell.coordinate, location=link.textmark, target=address)


def _copy_records(source: Any, target: Any, conversion: Conversion) -> None:
    """Copy a sheet's settings, formulas, validation rules and filter from its raw records, and note the losses."""
    book = source.book
    records = read_records(book, book._sh_abs_posn[source.number])
    settings.copy_view(source, target)
    settings.copy_page(records, target)
    settings.copy_protection(records, target)
    if book.biff_version >= BIFF8:
        settings.copy_pagination(source, records, target)
    if emptied := _copy_formulas(book, records, target):
        conversion.emptied[source.name] = emptied
        conversion.losses.append(FORMULAS_LOST)
    rules = [settings.read_validation(book, record) for record in records[Record.VALIDATION]]
    target.data_validations.dataValidation = [rule for rule in rules if rule is not None]
    if None in rules or any(records[kind] for kind in UNCONVERTED):
        conversion.losses.append(RULES_LOST)
    # The type of a drawing object is at byte 4 of its record, and its flags are at byte 8.
    objects = (unpack_from("<4xH2xH", record) for record in records[Record.OBJECT])
    if any(kind != COMMENT_OBJECT and not flags & AUTOMATIC_OBJECT for kind, flags in objects):
        conversion.losses.append(DRAWINGS_LOST)
    if records[Record.FILTER]:
        target.auto_filter.ref = "A1"  # A defined name gives its area.


def _copy_formulas(book: Any, records: Records, target: Any) -> list[Place]:
    """Write the decompiled formulas into `target` in place of their results.

    Empty the cells whose formula cannot be read, and return their positions.
    """
    # Shared formulas are keyed by the tokens that refer to them. Their own tokens follow a header of 12 bytes.
    shared = {SHARED_TOKEN + record[:4]: _cut_tokens(record, 12) for record in records[Record.SHARED_FORMULA]}
    emptied = []
    for record in records[Record.FORMULA]:
        # The record of a cell's formula has a header of 20 bytes, which begins with the row and the column.
        row, column = unpack_from("<HH", record)
        tokens = _cut_tokens(record, 20)
        formula = decompile(book, shared.get(tokens, tokens), (row, column), is_shared=tokens in shared)
        target.cell(row + 1, column + 1).value = f"={formula}" if formula else None
        if not formula:
            emptied.append((row + 1, column))
    return emptied


def _cut_tokens(record: bytes, position: int) -> bytes:
    """Return the tokens of a formula, whose length is stored in the two bytes at `position` of `record`."""
    (length,) = unpack_from("<H", record, position)
    return record[position + 2 : position + 2 + length]


def _copy_names(book: Any, workbook: Any, conversion: Conversion) -> None:
    """Copy the defined names, except macros and empty ones. A name that cannot be decompiled is noted as lost."""
    for name in book.name_obj_list:
        # The scope is the index of a sheet, or -1 for the whole workbook. Lower values name no usable sheet.
        if name.macro or name.scope < -1 or not name.basic_formula_len:
            continue
        formula = decompile(book, name.raw_formula[: name.basic_formula_len])
        owner = workbook if name.scope == -1 else workbook.worksheets[name.scope]
        if formula is None:
            conversion.losses.append(RULES_LOST)
        elif not name.builtin:
            owner.defined_names.add(DefinedName(name.name, attr_text=formula, hidden=bool(name.hidden)))
        elif owner is not workbook:
            _copy_built_in_name(name.name, formula, owner)


def _copy_built_in_name(name: str, formula: str, target: Any) -> None:
    if name in ("Print_Area", "Print_Titles"):
        target.defined_names.add(DefinedName(f"_xlnm.{name}", attr_text=formula))
    elif name == "_FilterDatabase" and target.auto_filter.ref and (reference := REFERENCE.fullmatch(formula)):
        target.auto_filter.ref = str(Area.parse(reference["area"]))
