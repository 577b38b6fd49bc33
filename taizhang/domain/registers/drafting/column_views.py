"""The choices of type, unit and key that the import page offers for each column of a drafted register."""

from dataclasses import replace

from django.utils.translation import pgettext_lazy

from taizhang.domain.imports.table_views import Choice, ColumnView, TableView
from taizhang.domain.registers.columns.columns import DraftColumn
from taizhang.domain.registers.columns.kinds import ColumnKind
from taizhang.domain.registers.drafting.drafts import Draft
from taizhang.domain.registers.drafting.keys import can_be_key
from taizhang.domain.registers.drafting.units import PERCENT, PLAIN, list_kinds, list_unit_options
from taizhang.kernel.tables.table import Table

KIND_LABELS = {
    ColumnKind.TEXT: pgettext_lazy("column", "Text"),
    ColumnKind.NUMBER: pgettext_lazy("column", "Number"),
    ColumnKind.MONEY: pgettext_lazy("column", "Amount"),
    ColumnKind.PERCENT: pgettext_lazy("column", "Percentage"),
    ColumnKind.DAY: pgettext_lazy("column", "Date"),
    ColumnKind.MONTH: pgettext_lazy("column", "Month"),
    ColumnKind.MOMENT: pgettext_lazy("column", "Date and time"),
    ColumnKind.TIME: pgettext_lazy("column", "Time of day"),
    ColumnKind.DURATION: pgettext_lazy("column", "Duration"),
    ColumnKind.PHONE: pgettext_lazy("column", "Telephone"),
    ColumnKind.IDENTITY: pgettext_lazy("column", "Identity number"),
    ColumnKind.CHOICE: pgettext_lazy("column", "Options"),
    ColumnKind.FLAG: pgettext_lazy("column", "Yes or no"),
    ColumnKind.PERSON: pgettext_lazy("column", "Person"),
    ColumnKind.STEP: pgettext_lazy("column", "Done on (with a deadline)"),
    ColumnKind.MONTHLY: pgettext_lazy("column", "A row each month"),
    ColumnKind.NONE: pgettext_lazy("column", "Running number, not stored"),
}


def offer_choices(view: TableView, table: Table, draft: Draft) -> TableView:
    """Return the preview `view` of `table`, adding the user's options for each column's type, unit and key."""
    # A column that is no field, such as that of the organisations, is only described.
    columns = {
        position: replace(column, meaning="", type=Choice(column.described))
        for position, column in view.columns.items()
    }
    for drafted in draft.columns:
        for source in drafted.column.sources:
            if source.table is table and (drafted.kind is not ColumnKind.NONE or source.column in columns):
                columns[source.column] = _describe(columns.get(source.column, ColumnView()), drafted, draft)
    return replace(view, columns=columns, meanings=())


def _describe(view: ColumnView, drafted: DraftColumn, draft: Draft) -> ColumnView:
    column = drafted.column
    months = (
        monthly_column
        for monthly_column in draft.monthly
        if drafted.kind is ColumnKind.MONTHLY and monthly_column.column.monthly == column.monthly
    )
    measured = next(months, drafted)
    kinds = dict.fromkeys((*list_kinds(column), drafted.kind))
    return replace(
        view,
        meaning="",
        type=Choice(drafted.kind.value, tuple((kind.value, str(KIND_LABELS[kind])) for kind in kinds)),
        unit=_offer_units(measured),
        key=column in draft.key if can_be_key(drafted) else None,
        asked=(*view.asked, *filter(None, [measured.asked])),
    )


def _offer_units(drafted: DraftColumn) -> Choice | None:
    """Return the choice of units for a numeric column, or None for a column of any other type."""
    unit = {ColumnKind.MONEY: drafted.unit, ColumnKind.NUMBER: drafted.unit or PLAIN, ColumnKind.PERCENT: PERCENT}
    if drafted.kind not in unit:
        return None
    return Choice(unit[drafted.kind], list_unit_options(drafted.column), undecided=bool(drafted.asked))
