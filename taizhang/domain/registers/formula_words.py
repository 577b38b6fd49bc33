"""Say a formula of a register in words, with the numbers of an entry: “合计”（1,300）大于“应奖补”（1,200）."""

import ast
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from decimal import Decimal
from typing import Any

from taizhang.domain.duties.packfile.definitions import Wording
from taizhang.domain.registers.calculation import EntryState
from taizhang.domain.registers.field_definitions import CHOICE_TYPES
from taizhang.kernel.conditions import parse_expression
from taizhang.kernel.formulas import Formula
from taizhang.kernel.language import localize

# In Chinese and in English; {0} and {1} are the two sides, or what stands in the brackets.
SIGNS: Mapping[type[ast.AST], tuple[str, str]] = {
    ast.Lt: ("{0}小于{1}", "{0} is less than {1}"),
    ast.LtE: ("{0}不大于{1}", "{0} is at most {1}"),
    ast.Gt: ("{0}大于{1}", "{0} is more than {1}"),
    ast.GtE: ("{0}不小于{1}", "{0} is at least {1}"),
    ast.Eq: ("{0}是{1}", "{0} is {1}"),
    ast.NotEq: ("{0}不是{1}", "{0} is not {1}"),
    ast.In: ("{0}是{1}之一", "{0} is one of {1}"),
    ast.NotIn: ("{0}不是{1}", "{0} is none of {1}"),
    ast.Add: ("{0} + {1}", "{0} + {1}"),
    ast.Sub: ("{0} − {1}", "{0} − {1}"),
    ast.Mult: ("{0} × {1}", "{0} × {1}"),
    ast.Div: ("{0} ÷ {1}", "{0} ÷ {1}"),
    ast.And: ("，并且", " and "),
    ast.Or: ("，或者", " or "),
    ast.Not: ("不符合“{0}”", "it does not hold that {0}"),
    ast.USub: ("−{0}", "−{0}"),
}
FUNCTIONS: Mapping[str, tuple[str, str]] = {
    "done": ("{0}已完成", "{0} is done"),
    "late": ("逾期超过{0}天", "it is more than {0} days late"),
    "days_since": ("{0}以来的天数", "the days since {0}"),
    "total": ("{0}合计", "the total of {0}"),
    "latest": ("最近一次{0}", "the latest {0}"),
    "count": ("{0}的数量", "the number of {0}"),
    "day": ("{0}的日期", "the day of {0}"),
    "empty": ("{0}未填写", "{0} is empty"),
    "years": ("从{0}到{1}的周年数", "the whole years from {0} to {1}"),
    "lag": ("{0}落后计划的百分比", "the percentage by which {0} is behind"),
    "min": ("{0}中较小的", "the least of {0}"),
    "max": ("{0}中较大的", "the greatest of {0}"),
}
RATE = ("{0}对应的标准", "the rate for {0}")


@dataclass(frozen=True, slots=True)
class FormulaWords:
    """A formula as a refusal says it, for an entry."""

    formula: Formula
    state: EntryState

    def words(self, lang: str) -> str:
        """Return it as text."""
        return _Speaker(self.state, lang).say(parse_expression(self.formula.text))


@dataclass(frozen=True, slots=True)
class _Speaker:
    state: EntryState
    lang: str

    def say(self, node: ast.expr) -> str:
        kinds: Mapping[type[ast.expr], Callable[[Any], str]] = {
            ast.Constant: lambda node: str(node.value),
            ast.Name: self._field,
            ast.UnaryOp: lambda node: self._filled(SIGNS[type(node.op)], self.say(node.operand)),
            ast.BinOp: lambda node: self._filled(SIGNS[type(node.op)], self.say(node.left), self.say(node.right)),
            ast.BoolOp: lambda node: self._choose(SIGNS[type(node.op)]).join(map(self.say, node.values)),
            ast.Compare: self._compared,
            ast.Call: self._called,
        }
        return kinds[type(node)](node)

    def _choose(self, texts: tuple[str, str]) -> str:
        return localize(self.lang, zh=texts[0], en=texts[1])

    def _filled(self, texts: tuple[str, str], *parts: str) -> str:
        return self._choose(texts).format(*parts)

    def _quote(self, label: Wording) -> str:
        return f"“{label.words(self.lang)}”"

    def _list(self, parts: list[str]) -> str:
        return localize(self.lang, zh="、", en=", ").join(parts)

    def _with_number(self, words: str, value: Any) -> str:
        if not isinstance(value, Decimal):
            return words
        number = f"{value.normalize():,f}"
        return localize(self.lang, zh=f"{words}（{number}）", en=f"{words} ({number})")

    def _field(self, node: ast.Name) -> str:
        return self._with_number(self._quote(self.state.definition.fields[node.id].label), self.state.value(node.id))

    def _compared(self, node: ast.Compare) -> str:
        left, right = node.left, node.comparators[0]
        field = self.state.definition.fields.get(left.id) if isinstance(left, ast.Name) else None
        if field is None or field.type not in CHOICE_TYPES:
            return self._filled(SIGNS[type(node.ops[0])], self.say(left), self.say(right))
        codes = right.elts if isinstance(right, ast.Tuple) else [right]
        options = [field.options[_code(each)] for each in codes]
        return self._filled(
            SIGNS[type(node.ops[0])], self._quote(field.label), self._list(list(map(self._quote, options)))
        )

    def _called(self, node: ast.Call) -> str:
        name = ast.unparse(node.func)
        if name == "late":
            days = next((ast.unparse(each.value) for each in node.keywords), "0")
            return self._filled(FUNCTIONS[name], days)
        if name == "years" and name not in self.state.definition.rates:
            return self._filled(FUNCTIONS[name], *map(self.say, node.args))
        if name in self.state.definition.rates or name in ("min", "max"):
            return self._filled(FUNCTIONS.get(name, RATE), self._list([self.say(each) for each in node.args]))
        target = ast.unparse(node.args[0])
        words = self._filled(FUNCTIONS[name], self._quote_target(target))
        return self._with_number(words, self.state.call(name, (target,), {}))

    def _quote_target(self, name: str) -> str:
        """Return the label of a step, a field, a log, or a log and one of its fields."""
        definition, (code, _dot, column) = self.state.definition, name.partition(".")
        if column:
            log = definition.logs[code]
            return self._quote(log.label) + self._quote(log.fields[column].label)
        return self._quote((definition.steps.get(code) or definition.fields.get(code) or definition.logs[code]).label)


def _code(node: ast.expr) -> str:
    return node.id if isinstance(node, ast.Name) else str(getattr(node, "value", ""))
