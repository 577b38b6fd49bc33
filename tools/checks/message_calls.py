"""Find the places that fill a translated message, in Python and in templates, with the values that they supply."""

import ast
import re
from collections import defaultdict
from collections.abc import Iterable, Iterator
from string import Formatter
from typing import NamedTuple

from jinja2 import nodes

from tools.generate.syntax import list_nodes, list_parts, parse_module, parse_template

PERCENT = "%"
BRACES = "{}"
# The positions of the English texts among the arguments of each function.
TEXTS = {
    **dict.fromkeys(("_", "N_", "gettext", "gettext_lazy"), slice(0, 1)),
    **dict.fromkeys(("ngettext", "ngettext_lazy"), slice(0, 2)),
    **dict.fromkeys(("pgettext", "pgettext_lazy"), slice(1, 2)),
    "npgettext": slice(1, 3),
}
# These functions and methods fill the braces of the messages among their arguments with their keyword arguments.
# Those that refuse take the keyword `code` for themselves.
REFUSING = {"Refused", "Doubt", "LateChange", "__init__", "api_error", "problem", "refuse_unless", "say"}
FILLING = {*REFUSING, "_say", "failed", "format_html", "format_lazy", "format_message", "notice", "passed"}
NOTIFYING = {"notify", "notify_many", "Notification"}


class Filling(NamedTuple):
    """A message that a line fills in one of the two styles, and the names of the values that it supplies."""

    line: int
    message: str
    style: str
    names: frozenset[str]

    def list_missing(self) -> list[str]:
        """List the placeholders without a value, and those whose value is supplied in the other style."""
        other = re.findall(r"\{(\w+)\}" if self.style == PERCENT else r"%\((\w+)\)", self.message)
        return sorted((list_placeholders(self.message, self.style) - self.names) | (self.names & set(other)))


def list_placeholders(text: str, style: str) -> set[str]:
    """List the named placeholders of a text. A percent sign that begins none is listed as itself."""
    if style == PERCENT:
        return {name or "%" for name in re.findall(r"%(?:\((\w+)\))?", text.replace("%%", ""))}
    return {re.match(r"\w*", name)[0] for _text, name, _spec, _conversion in Formatter().parse(text) if name}


def find_template_fillings(source: str) -> Iterator[Filling]:
    """Yield the fillings of a template. Jinja fills the percent style of every message as it translates it."""
    template = parse_template(source)
    assigned = defaultdict(list)
    for assignment in template.find_all(nodes.Assign):
        assigned[getattr(assignment.target, "name", None)] += _list_template_messages(assignment.node, {})
    for call in template.find_all(nodes.Call):
        names = frozenset(keyword.key for keyword in call.kwargs)
        if call.dyn_kwargs:
            continue
        if isinstance(call.node, nodes.Getattr) and call.node.attr == "format":
            messages = _list_template_messages(call.node.node, assigned)
            yield from (Filling(call.lineno, message, BRACES, names) for message in messages)
        elif messages := _list_template_messages(call, {}):
            names |= {"num"} if "ngettext" in call.node.name or "npgettext" in call.node.name else set()
            yield from (Filling(call.lineno, message, PERCENT, names) for message in messages)


def find_python_fillings(source: str) -> Iterator[Filling]:
    """Yield the fillings of a module, also those of a message that is first assigned to a name."""
    module = parse_module(source)
    constants = _collect_assigned(module.body)
    for statement in module.body:
        parts = list_parts(statement)
        assigned = constants | _collect_assigned(parts)
        for loop in (part for part in parts if isinstance(part, ast.For | ast.comprehension)):
            for target in ast.walk(loop.target):
                assigned.pop(getattr(target, "id", ""), None)
        for part in (part for part in parts if isinstance(part, ast.BinOp | ast.Call)):
            for filled, style, names in _list_filled(part):
                messages = _list_python_messages(filled, assigned, part.lineno)
                yield from (Filling(part.lineno, message, style, frozenset(names)) for message in messages)


def find_notice_values(sources: Iterable[str]) -> Iterator[tuple[str, str, set[str]]]:
    """Yield each function that sends a kind of notice, that kind, and the names of the values that it may supply.

    Values pass through several functions, so all keys of dictionaries and keywords of calls on the way are counted.
    """
    modules = [
        {node.name: list_parts(node) for node in list_nodes(source) if isinstance(node, ast.FunctionDef)}
        for source in sources
    ]
    senders = defaultdict(set, {name: {"about"} for name in NOTIFYING})
    for module in modules:
        for name in (name for name in module if name.startswith("notify_")):
            senders[name] |= _list_sent_names(name, module, senders)
    for module in modules:
        for name, parts in module.items():
            kinds = _list_constants(parts)
            if kinds and (names := _list_sent_names(name, module, senders)):
                yield from ((name, kind, names) for kind in kinds)


def _list_constants(parts: list[ast.AST]) -> set[str]:
    """List the members of classes that a function names, except for withdrawing notices."""
    calls = (
        part for part in parts if isinstance(part, ast.Call) and getattr(part.func, "id", "") == "withdraw_notices"
    )
    withdrawn = {part for call in calls for part in ast.walk(call)}
    return {part.attr for part in set(parts) - withdrawn if isinstance(part, ast.Attribute) and part.attr.isupper()}


def _list_sent_names(function: str, functions: dict[str, list[ast.AST]], senders: dict[str, set[str]]) -> set[str]:
    """List the keys and keywords on the ways from a function to `notify`; none if there is no such way."""
    if function in NOTIFYING or function not in functions:
        return senders.get(function, set())
    parts = functions[function]
    others = {name: body for name, body in functions.items() if name != function}
    names = set()
    for call in (part for part in parts if isinstance(part, ast.Call) and isinstance(part.func, ast.Name)):
        if sent := _list_sent_names(call.func.id, others, senders):
            names |= sent | {keyword.arg for keyword in call.keywords}
    keys = (key for part in parts if isinstance(part, ast.Dict) for key in part.keys)
    return names and names | {key.value for key in keys if isinstance(key, ast.Constant)}


def _list_template_messages(node: nodes.Node, assigned: dict[str, list[str]]) -> list[str]:
    match node:
        case nodes.Call(node=nodes.Name(name=name)) if name in TEXTS:
            return [text.value for text in node.args[TEXTS[name]] if isinstance(text, nodes.Const)]
        case nodes.CondExpr():
            return _list_template_messages(node.expr1, assigned) + _list_template_messages(node.expr2, assigned)
        case nodes.Name():
            return assigned.get(node.name, [])
    return []


def _collect_assigned(statements: Iterable[ast.AST]) -> dict[str, list[ast.Assign]]:
    assigned = defaultdict(list)
    for statement in statements:
        if isinstance(statement, ast.Assign) and isinstance(statement.targets[0], ast.Name):
            assigned[statement.targets[0].id].append(statement)
    return dict(assigned)


def _list_filled(node: ast.AST) -> list[tuple[ast.expr, str, list[str]]]:
    """List what an expression fills, unless the names of its values are known only when it runs."""
    match node:
        case ast.BinOp(op=ast.Mod(), right=ast.Dict(keys=keys)) if all(isinstance(key, ast.Constant) for key in keys):
            return [(node.left, PERCENT, [key.value for key in keys])]
        case ast.Call(keywords=keywords) if not all(keyword.arg for keyword in keywords):
            return []
        case ast.Call(func=ast.Attribute(attr="format")):
            return [(node.func.value, BRACES, [keyword.arg for keyword in node.keywords])]
        case ast.Call(func=ast.Name(id="word_openly")):
            return [(node.args[0], PERCENT, [keyword.arg for keyword in node.keywords])]
        case ast.Call(func=ast.Name(id=name) | ast.Attribute(attr=name)) if name in FILLING:
            names = [keyword.arg for keyword in node.keywords if keyword.arg != "code" or name not in REFUSING]
            return [(text, BRACES, names) for text in node.args]
    return []


def _list_python_messages(node: ast.expr, assigned: dict[str, list[ast.Assign]], line: int) -> list[str]:
    match node:
        case ast.Call(func=ast.Name(id=name)) if name in TEXTS:
            return [text for part in node.args[TEXTS[name]] for text in _list_texts(part, assigned, line)]
        case ast.IfExp():
            return [text for part in (node.body, node.orelse) for text in _list_python_messages(part, assigned, line)]
        case ast.Name():
            earlier = [assignment for assignment in assigned.get(node.id, ()) if assignment.end_lineno < line]
            latest = max(earlier, key=lambda assignment: assignment.lineno, default=None)
            return _list_python_messages(latest.value, assigned, latest.lineno) if latest else []
    return []


def _list_texts(node: ast.expr, assigned: dict[str, list[ast.Assign]], line: int) -> list[str]:
    return [node.value] if isinstance(node, ast.Constant) else _list_python_messages(node, assigned, line)
