"""Extract the codes of refusals from the source."""

import ast
import re
from collections.abc import Iterable, Iterator, Mapping

CODE = re.compile(r"[a-z_*-]+(\.[a-z0-9_*-]+)+")
REASON = re.compile(r"[a-z][a-z0-9_-]*")
REFUSING = re.compile(r"refus|error|problem|fault|^say$|^check$", re.IGNORECASE)


def extract_codes(sources: Iterable[bytes]) -> set[str]:
    """Extract the codes from Python files. A star stands for a part that is known only when the program runs."""
    codes = set()
    for source in sources:
        module = ast.parse(source)
        constants = {ast.unparse(node.targets[0]): node.value for node in module.body if isinstance(node, ast.Assign)}
        for node in ast.walk(module):
            if isinstance(node, ast.Call):
                codes.update(_list_codes(node, constants))
    return codes


def _list_codes(call: ast.Call, constants: Mapping[str, ast.expr]) -> Iterator[str]:
    """Yield what a call passes as a code: by that name, beside a sentence for the user, or to a refusing function."""
    sentences = sum(map(_is_sentence, call.args))
    is_refusing = sentences > 0 or REFUSING.search(_name_function(call))
    named = [keyword.value for keyword in call.keywords if (keyword.arg or "").endswith("code")]
    for argument in named or (call.args if is_refusing else []):
        for text in _list_texts(argument, constants):
            if CODE.fullmatch(text):
                yield text
            elif REASON.fullmatch(text) and is_refusing and (named or sentences > 1):
                yield f"*.{text}"  # The readers of rule files put the kind of file before it.


def _name_function(call: ast.Call) -> str:
    return getattr(call.func, "id", "") or getattr(call.func, "attr", "")


def _is_sentence(node: ast.expr) -> bool:
    return (
        isinstance(node, ast.Call)
        and _name_function(node) in ("N_", "_")
        and str(getattr(node.args[0], "value", "")).endswith(".")
    )


def _list_texts(node: ast.expr, constants: Mapping[str, ast.expr]) -> list[str]:
    match node:
        case ast.Constant(str(text)):
            return [text]
        case ast.Name(name) if name in constants:
            return _list_texts(constants[name], {})
        case ast.IfExp():
            return _list_texts(node.body, constants) + _list_texts(node.orelse, constants)
        case ast.JoinedStr(parts):
            return ["".join(part.value if isinstance(part, ast.Constant) else "*" for part in parts)]
    return []
