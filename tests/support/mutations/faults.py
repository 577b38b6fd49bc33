"""List the small faults that could be put into a Python file or a template."""

import ast
import copy
from collections.abc import Iterator
from dataclasses import dataclass, field
from pathlib import Path

from jinja2 import Environment, nodes

DROPPED_FILTER = "dropped filter"
TEMPLATE_CONDITION = "negated template condition"
BOUNDARIES = {ast.Lt: ast.LtE, ast.LtE: ast.Lt, ast.Gt: ast.GtE, ast.GtE: ast.Gt}
OPPOSITES = {ast.Add: ast.Sub, ast.Sub: ast.Add, ast.And: ast.Or, ast.Or: ast.And}
TEMPLATE_READER = Environment(extensions=["jinja2.ext.i18n", "jinja2.ext.do", "jinja2.ext.loopcontrols"])


@dataclass(frozen=True, order=True)
class Fault:
    """One possible fault. `number` counts the possible faults of its file, so it is the same in every process."""

    file: Path
    number: int
    line: int
    kind: str
    detail: str = field(default="", compare=False)


@dataclass
class Change:
    """A node of a syntax tree and its faulty replacement. A statement without a replacement is deleted."""

    node: ast.AST
    replacement: ast.expr | None
    kind: str
    detail: str


def list_faults(file: Path) -> list[Fault]:
    source = file.read_text("utf-8")
    if file.suffix == ".html":
        conditions = list_template_conditions(TEMPLATE_READER.parse(source))
        return [Fault(file, number, node.lineno, TEMPLATE_CONDITION) for number, node in enumerate(conditions)]
    changes = list_changes(ast.parse(source))
    return [Fault(file, number, one.node.lineno, one.kind, one.detail) for number, one in enumerate(changes)]


def list_template_conditions(template: nodes.Template) -> list[nodes.If | nodes.CondExpr]:
    return list(template.find_all((nodes.If, nodes.CondExpr)))


def list_changes(module: ast.Module) -> list[Change]:
    """List the changes within functions. Other code runs once at the start, so no test could switch it."""
    functions = [node for node in ast.walk(module) if isinstance(node, ast.FunctionDef)]
    inner_nodes = {node: None for function in functions for line in function.body for node in ast.walk(line)}
    return [change for node in inner_nodes for change in _change(node)]


def _change(node: ast.AST) -> Iterator[Change]:
    match node:
        case ast.Call(func=ast.Attribute(attr="filter" | "exclude")):
            yield from _drop_conditions(node)
        case ast.Expr(value=ast.Call() as call):
            yield Change(node, None, "deleted call", ast.unparse(call.func))
        case ast.If(test=test) | ast.IfExp(test=test) | ast.comprehension(ifs=[test]):
            yield Change(test, ast.UnaryOp(ast.Not(), test), "negated condition", ast.unparse(test))
        case ast.Compare(ops=[operator]) if type(operator) in BOUNDARIES:
            yield Change(node, _copy(node, ops=[BOUNDARIES[type(operator)]()]), "moved boundary", ast.unparse(node))
        case ast.BinOp(op=operator) | ast.BoolOp(op=operator) if type(operator) in OPPOSITES:
            yield Change(node, _copy(node, op=OPPOSITES[type(operator)]()), "opposite operator", ast.unparse(node))


def _drop_conditions(call: ast.Call) -> Iterator[Change]:
    for condition in [*call.args, *call.keywords]:
        arguments = [other for other in call.args if other is not condition]
        keywords = [other for other in call.keywords if other is not condition]
        yield Change(call, _copy(call, args=arguments, keywords=keywords), DROPPED_FILTER, ast.unparse(condition))


def _copy(node: ast.expr, **fields: object) -> ast.expr:
    changed = copy.copy(node)
    vars(changed).update(fields)
    return changed
