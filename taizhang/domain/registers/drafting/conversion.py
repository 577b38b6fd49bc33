"""The import that creates a new register from a workbook, drafting the definition from the tables it imports.

The import answer `new` selects this mode. The definition is published in the import's transaction, so a preview, a
refusal or a failure leaves nothing behind.
"""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass, replace
from datetime import date
from pathlib import Path
from typing import Any

from django.utils.translation import gettext

from taizhang.core.actor import Actor
from taizhang.core.import_questions import Answers, Fault, Question
from taizhang.domain.imports.files.sheets import load_sheets
from taizhang.domain.imports.kinds import ImportKind, ImportSummary, Step
from taizhang.domain.imports.table_views import TableView
from taizhang.domain.orgs.models import ImportRun
from taizhang.domain.registers.columns.columns import DraftColumn, SheetColumn
from taizhang.domain.registers.columns.evidence import is_numbering
from taizhang.domain.registers.columns.kinds import ColumnKind
from taizhang.domain.registers.definitions.reader.files import parse_definition
from taizhang.domain.registers.drafting.basis import CAP_BASIS, CODE, DOCUMENT, Basis, read_basis
from taizhang.domain.registers.drafting.column_views import offer_choices
from taizhang.domain.registers.drafting.cost import estimate_run_cost
from taizhang.domain.registers.drafting.definition import LOG, name_columns, write_definition
from taizhang.domain.registers.drafting.drafts import Draft, draft_register
from taizhang.domain.registers.drafting.units import PERCENT, ask_short_days, ask_units
from taizhang.domain.registers.imports.cells.amounts import UNIT
from taizhang.domain.registers.imports.files import read_entries
from taizhang.domain.registers.imports.kind import get_register_import, write_entries
from taizhang.domain.registers.imports.known_columns import AWAITED, collect_known_field_reasons
from taizhang.domain.registers.imports.plan import EntryPlan
from taizhang.domain.registers.imports.preview import show_entries
from taizhang.domain.registers.imports.revisions import may_publish, refuse_revision
from taizhang.domain.registers.imports.rows import NEW, NUMBER, STEP, EntryReading
from taizhang.domain.registers.imports.tables.columns import add_headings
from taizhang.domain.registers.imports.tables.first_rows import ask_about_headings
from taizhang.domain.registers.imports.tables.months import MONTH
from taizhang.domain.registers.imports.tables.reader import read_tables, rekey_table
from taizhang.domain.registers.versions.burden import refuse_over_cap
from taizhang.domain.registers.versions.submitted_drafts import select_waiting_runs
from taizhang.kernel.errors import N_, Refused
from taizhang.kernel.tables.table import Table


@dataclass(frozen=True, kw_only=True)
class DraftReading(EntryReading):
    """The parsed rows of a workbook, together with the register definition drafted from the same workbook."""

    draft: Draft
    basis: Basis

    @property
    def outline(self) -> dict[str, Any]:
        """The summary of the draft that its page shows beside the sheet. It is stored with the preview."""
        draft = self.draft
        basis = self.basis
        return {
            "title": draft.title,
            "private": draft.private,
            "is_sensitive": draft.is_sensitive,
            "may_be_open": draft.may_be_open,
            "deadline": draft.deadline.heading if draft.deadline else "",
            "possible_deadlines": [column.heading for column in draft.possible_deadlines],
            "pictures": draft.pictures,
            "fillers": draft.ownership.fillers.value,
            "owner": draft.ownership.column.heading if draft.ownership.column else "",
            "possible_owners": [column.heading for column in draft.ownership.possible_columns],
            "key": [column.heading for column in draft.key],
            "list_kind": draft.list_kind.value,
            "text": write_definition(draft, basis),
            "complete_text": _write_complete(draft, basis),
        }


def build_import_kind() -> ImportKind:
    """Return the kind of import that fills a register, or makes a new one."""
    return replace(
        get_register_import(),
        read=read_file,
        write=write_rows,
        show=show_tables,
        check_start=_check_draft,
        select_held=select_waiting_runs,
    )


def _check_draft(run: ImportRun, by: Actor) -> None:
    """Refuse to start the import of an unapproved draft or of one over the cap, so that its file is not lost."""
    if run.answers.get(NEW) and not may_publish(by):
        raise refuse_revision()
    if not run.answers.get(CAP_BASIS):
        refuse_over_cap(estimate_run_cost(run, by.on))


def read_file(path: Path, today: date, fictional: bool, answers: Answers) -> EntryReading:
    """Read a workbook for the register that `answers` names, or for a new register drafted from the workbook."""
    if not answers.get(NEW):
        return read_entries(path, today, fictional, answers)
    sheets = [add_headings(sheet) for sheet in load_sheets(path, answers)]
    draft = draft_register(sheets, answers, today)
    if not any(drafted.is_field and drafted.column.sources for drafted in draft.columns):
        return EntryReading(None, answers, today, sheets=sheets)
    basis = read_basis(draft.title, answers, today)
    definition = parse_definition(_write_complete(draft, basis).encode(), gettext("definition"))
    reasons, about_known = collect_known_field_reasons(definition, answers, today)
    if reasons:
        text = _write_complete(draft, replace(basis, reasons=reasons))
        definition = parse_definition(text.encode(), gettext("definition"))
        basis = replace(basis, reasons={code: because for code, because in reasons.items() if because != AWAITED})
    _drop_spent_units(draft)
    reading = read_tables(definition, list(_key_tables(draft)), {**answers, CODE: basis.code, UNIT: ""}, today)
    questions = [*ask_units([*draft.columns, *draft.monthly]), *ask_short_days(draft.columns), *about_known]
    questions += ask_about_headings(draft.tables, today)
    if not basis.document:
        questions.append(_ask_document())
    return DraftReading(**{**vars(reading), "sheets": sheets}, draft=draft, basis=basis).add(questions)


def _write_complete(draft: Draft, basis: Basis) -> str:
    """Return a valid definition file for `draft`, using the title as the legal basis until the user names one."""
    return write_definition(draft, replace(basis, document=basis.document or basis.title))


def _drop_spent_units(draft: Draft) -> None:
    """Discard the user's choices of unit that only served to determine a column's type, such as “no unit”.

    The import of the rows would reject these choices.
    """
    for drafted in (drafted for drafted in (*draft.columns, *draft.monthly) if drafted.kind is not ColumnKind.MONTHLY):
        if drafted.column.choice(UNIT) != (PERCENT if drafted.kind is ColumnKind.PERCENT else drafted.unit):
            for source in drafted.column.sources:
                table, column = source.table.joined.get(source.column, (source.table, source.column))
                table.choices.pop((UNIT, column), None)


def _key_tables(draft: Draft) -> Iterator[Table]:
    """Yield the tables of a draft, with each column keyed by the field, step or log that it fills."""
    codes = name_columns(draft)
    keys = [(drafted.column, _find_key(drafted, draft, codes)) for drafted in draft.columns]
    for table in draft.tables:
        items = {source.item: key for column, key in keys for source in column.sources if key and source.table is table}
        yield rekey_table(table, items)


def _find_key(drafted: DraftColumn, draft: Draft, codes: Mapping[SheetColumn, str]) -> str:
    column = drafted.column
    match drafted.kind:
        case ColumnKind.NONE:
            return NUMBER if column.cells or is_numbering(column) else ""
        case ColumnKind.STEP:
            return f"{STEP}{codes[column]}"
        case ColumnKind.MONTHLY:
            field = next(
                monthly_column.column
                for monthly_column in draft.monthly
                if monthly_column.column.monthly == column.monthly
            )
            return f"{MONTH}{LOG}.{codes[field]}:{column.month}"
        case _:
            return codes[column]


def _ask_document() -> Question:
    return Question(DOCUMENT, gettext("Which plan, notice or rule asks for this list?"), 0)


def write_rows(plan: EntryPlan, by: Actor, step: Step) -> ImportSummary:
    """Import the rows of `plan` into the register.

    If a newly drafted definition is refused, the error is also added to the import's faults, so that the user can
    correct it.
    """
    faults = len(plan.reading.faults)
    try:
        return write_entries(plan, by, step)
    except Refused as refusal:
        if isinstance(plan.reading, DraftReading) and len(plan.reading.faults) == faults:
            plan.reading.faults.append(Fault(0, "", _word_for_draft(refusal)))
        raise


def _word_for_draft(refusal: Refused) -> Refused:
    """Reword the refusal of a field to advise leaving out its column, since a draft has no definition file to edit."""
    if refusal.code != "registers.asked":
        return refusal
    return Refused(refusal.rule, N_("Leave this column out of the register."), code=refusal.code, **refusal.values)


def show_tables(plan: EntryPlan) -> list[TableView]:
    """Return a preview of how each table was read. For a drafted register, add the choices of type, unit and key."""
    views = show_entries(plan)
    reading = plan.reading
    if not isinstance(reading, DraftReading):
        return views
    return [offer_choices(view, table, reading.draft) for view, table in zip(views, reading.draft.tables, strict=True)]
