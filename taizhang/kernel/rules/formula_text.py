"""Turn the text of a formula into Python's syntax tree, and tell its mistakes with their column."""

import ast
import re
from collections.abc import Collection, Mapping
from datetime import date

from taizhang.kernel.errors import N_, Refused
from taizhang.kernel.rules.conditions import parse_expression
from taizhang.kernel.text.suggestions import choose_remedy, find_nearest

IF = "IF"  # `if(test, a, b)` is a call of this
QUOTED = r""""[^"]*"|'[^']*'"""
DAY = re.compile(r"(?:19|20)[0-9]{2}-[01][0-9]-[0-3][0-9]")
# What Python cannot read is replaced by as many characters that it can, so that columns stay.
FOREIGN = re.compile(
    rf"{QUOTED}|(?P<before>(?:^|[-+*/<>=(,]|\b(?:and|or|not|else))\s*)if(?=\s*\()|\b(?P<day>{DAY.pattern})\b"
)
ADVICE = (
    (
        re.compile("[（），“”‘’＞＜＝＋－＊／×÷≥≤≠]"),
        N_("Use half-width brackets, commas and quotation marks, and + - * / >= <=."),
    ),
    (re.compile("<>|(?<![<>=!])(?<!days)=(?!=)"), N_("Compare with == and !=.")),
    (re.compile(r"\bif\b"), N_("Write it as if(test, a, b), or as: a if test else b.")),
)
ALLOWED = N_("Use numbers, names, + - * /, comparisons, and, or, not, and the functions listed in the guide.")


class FormulaText:
    """The text of a formula."""

    def __init__(self, text: str) -> None:
        self._text = text

    def parse(self) -> ast.expr:
        """Return its syntax tree."""
        try:
            return parse_expression(FOREIGN.sub(_replace, self._text))
        except Refused as refused:
            unquoted = re.sub(QUOTED, "", self._text)
            remedies = (remedy for mistake, remedy in ADVICE if mistake.search(unquoted))
            raise Refused(
                N_("The formula cannot be read: something is wrong at column {column}."),
                next(remedies, N_("Check that brackets and quotation marks are closed, and that no sign is missing.")),
                code="formulas.syntax",
                **refused.values,
            ) from None

    def quote(self, node: ast.expr) -> str:
        """Return a part as it was written."""
        return ast.get_source_segment(self._text, node) or ""

    def whole(self, node: ast.expr) -> int:
        """Return the whole number that stands there."""
        if isinstance(node, ast.Constant) and type(node.value) is int:
            return node.value
        raise self.refused(node, N_("A whole number is needed at column {column}."), N_("Enter it in digits."))

    def day(self, node: ast.expr, written: str) -> date:
        """Return the day that stands there."""
        try:
            return date.fromisoformat(written)
        except ValueError:
            raise self.refused(node, N_("A day is needed at column {column}."), N_("Write it as 2018-05-31.")) from None

    def unknown(
        self, node: ast.expr, name: str, known: Collection[str], meant: Mapping[str, str] | None = None
    ) -> Refused:
        """Build the error for a name that is not known, with what it is `meant` for or the nearest that is known."""
        near = (meant or {}).get(name) or find_nearest(name, known)
        rule = N_("“{name}” at column {column} is not known here.")
        return self.refused(node, rule, choose_remedy(near, known), name=name, near=near, known=sorted(known))

    def not_allowed(self, node: ast.expr) -> Refused:
        """Build the error for what is no part of the language."""
        return self.refused(node, N_("A formula cannot contain what is written at column {column}."), ALLOWED)

    def refused(self, node: ast.expr, rule: str, remedy: str, **values: object) -> Refused:
        """Build an error with the column, counted in characters from 1."""
        column = len(self._text.encode()[: node.col_offset].decode(errors="ignore")) + 1
        return Refused(rule, remedy, code="formulas.unreadable", column=column, **values)


def _replace(match: re.Match[str]) -> str:
    if match["day"]:
        return '"' + match["day"].replace("-", "") + '"'
    return match[0] if match["before"] is None else match["before"] + IF
