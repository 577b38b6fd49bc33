"""Find what settles the rates of an entry where a dated table does not say as of which day it is read."""

import ast
from collections.abc import Iterator

from taizhang.domain.registers.definitions import RegisterDefinition


def find_settling(definition: RegisterDefinition, table: str) -> tuple[str, ...]:
    """Return the closing steps, and the logs of payments: those whose total is set against what the table gives."""
    totals = (name for one, other in _list_sides(definition) for name in _find_totals(definition, table, one, other))
    logs = {name.partition(".")[0] for name in totals}
    payments = [code for code, log in definition.logs.items() if code in logs and log.every is None]
    return (*payments, *(code for code, step in definition.steps.items() if step.closes))


def _list_sides(definition: RegisterDefinition) -> Iterator[tuple[ast.expr, ast.expr]]:
    """Yield both sides of every comparison, difference and quotient, in either order."""
    for node in (node for formula in definition.formulas for node in ast.walk(formula.tree)):
        if isinstance(node, ast.Compare):
            yield from ((node.left, node.comparators[0]), (node.comparators[0], node.left))
        elif isinstance(node, ast.BinOp) and isinstance(node.op, ast.Sub | ast.Div):
            yield from ((node.left, node.right), (node.right, node.left))


def _find_totals(definition: RegisterDefinition, table: str, due: ast.expr, paid: ast.expr) -> list[str]:
    """Return the totals on one side, if only the other reads the table."""
    owed, given = (_list_calls(definition, side) for side in (due, paid))
    if all(name != table for name, _call in owed) or any(name == table for name, _call in given):
        return []
    return [ast.unparse(call.args[0]) for name, call in given if name == "total"]


def _list_calls(definition: RegisterDefinition, side: ast.expr) -> list[tuple[str, ast.Call]]:
    """Return the calls in a part of a formula and in the calculated fields behind it, with their functions."""
    named = [node.id for node in ast.walk(side) if isinstance(node, ast.Name)]
    trees = [side, *(formula.tree for formula in definition.find_formulas_behind(named))]
    return [(ast.unparse(node.func), node) for tree in trees for node in ast.walk(tree) if isinstance(node, ast.Call)]
