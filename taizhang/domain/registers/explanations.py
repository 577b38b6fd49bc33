"""Say why a number of a register is missing: which entry or formula stands in the way."""

import ast
from collections.abc import Iterator

from taizhang.domain.duties.packfile.definitions import Wording
from taizhang.domain.registers.calculation import EntryState
from taizhang.domain.registers.definitions import MeasureDefinition, RegisterDefinition
from taizhang.domain.registers.field_definitions import FieldDefinition
from taizhang.domain.registers.models import EntryQuerySet, LogRow
from taizhang.domain.registers.stored_forms import is_unreadable
from taizhang.kernel.conditions import parse_expression
from taizhang.kernel.errors import Refused, _
from taizhang.kernel.formulas import Formula


def explain_fault(definition: RegisterDefinition, measure: MeasureDefinition, rows: EntryQuerySet) -> Refused:
    """Name the first entry with a value that a measure cannot calculate with, else the measure itself."""
    for formula in filter(None, (measure.of, measure.where)):
        for field, log in _find_stored_fields(definition, formula):
            if (found := explain_unfit(definition, rows, field, log)) is not None:
                return found
    return Refused(
        _("“{measure}” cannot be calculated."),
        _("Correct its formula in the next version of the register."),
        code="registers.incalculable",
        measure=measure.label,
    )


def explain_unfit(
    definition: RegisterDefinition, rows: EntryQuerySet, field: FieldDefinition, log: str = ""
) -> Refused | None:
    """Name the first entry in which a field has a value of another type."""
    if log:
        written = LogRow.objects.filter(entry__in=rows.values("pk"), log=log).filter(is_unreadable(field))
        row = written.select_related("entry").first()
        entry, values = (row.entry, row.values) if row else (None, {})
    else:
        entry = rows.filter(is_unreadable(field)).first()
        values = entry.values if entry else {}
    if entry is None:
        return None
    return Refused(
        _("“{field}” of {entry} is “{value}”, with which nothing can be calculated."),
        _("Correct that entry."),
        code="registers.unfit",
        field=field.label,
        entry=entry.number if definition.sensitive else f"{entry.number} {entry.name}",
        value=str(values.get(field.code))[:40],
    )


def _find_stored_fields(definition: RegisterDefinition, formula: Formula) -> Iterator[tuple[FieldDefinition, str]]:
    """Yield the fields on which a formula rests, directly or through others, each with its log."""
    for name in sorted(formula.names):
        function, _colon, argument = name.rpartition(":")
        log, _dot, column = argument.partition(".")
        if function == "lag":
            yield from ((definition.logs[log].fields[each], log) for each in ("planned", "actual"))
        elif column:
            yield definition.logs[log].fields[column], log
        elif (field := definition.fields.get(argument)) is not None:
            if field.formula is not None:
                yield from _find_stored_fields(definition, field.formula)
            elif field.typed:
                yield field, ""


def find_missing(state: EntryState, field: FieldDefinition) -> list[Wording]:
    """Return what has to be filled in before a calculated field of an entry has a value."""
    if field.formula is None or state.value(field.code) is not None:
        return []
    return list(dict.fromkeys(_find_empty(state, parse_expression(field.formula.text))))


def _find_empty(state: EntryState, node: ast.AST) -> Iterator[Wording]:
    fields, steps, logs = state.definition.fields, state.definition.steps, state.definition.logs
    if isinstance(node, ast.Name):
        field = fields.get(node.id)
        if field is not None and state.value(node.id) is None:
            yield from _find_empty(state, parse_expression(field.formula.text)) if field.formula else (field.label,)
    elif isinstance(node, ast.Call) and ast.unparse(node.func) in ("latest", "days_since", "day"):
        code = ast.unparse(node.args[0]).partition(".")[0]
        if state.call(ast.unparse(node.func), (ast.unparse(node.args[0]),), {}) is None:
            yield (steps.get(code) or fields.get(code) or logs[code]).label
    else:
        nought = isinstance(node, ast.BinOp) and isinstance(node.op, ast.Add | ast.Sub)
        for part in ast.iter_child_nodes(node):
            if not (nought and isinstance(part, ast.Name) and fields[part.id].typed):
                yield from _find_empty(state, part)
