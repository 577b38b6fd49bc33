"""Tell from a definition when the reports of its periodic logs are owed, and which formulas rest on them."""

from collections.abc import Iterator
from datetime import date

from taizhang.domain.registers.definitions.register import YEAR_TOTAL, LogDefinition, RegisterDefinition
from taizhang.kernel.rules.formulas import Formula
from taizhang.kernel.rules.terms import CALL, Term


def list_periodic_logs(definition: RegisterDefinition) -> list[LogDefinition]:
    """List the logs that have one row for each period."""
    return [log for log in definition.logs.values() if log.every]


def is_continuous(definition: RegisterDefinition) -> bool:
    """Check whether reports are owed for all of the work. A procedure about a membership has them only at times."""
    return not any(step.changes_roster for step in definition.steps.values())


def find_beginning_step(definition: RegisterDefinition, log: LogDefinition) -> str:
    """Find the step with which the reported work begins; "" if it begins with the entry.

    It is the step without which a check allows no row, or which is taken with a row; else the last before the end.
    """
    ends = definition.finishing_steps
    steps = [step for step in definition.steps.values() if not (step.between or step.closes)]
    checks = (check.refuse_if.mentions for check in definition.checks if log.code in check.refuse_if.mentions)
    checked = set[str]().union(*checks)
    candidates = [
        *(step for step in reversed(steps) if step.code in checked),
        *(step for step in steps if step.log == log.code),
        *(step for step in reversed(steps) if step.expected and step.code not in ends),
        *steps,
    ]
    return candidates[0].code if candidates else ""


def measures_delay(condition: Formula, log: LogDefinition) -> bool:
    """Check whether a condition counts the days since the last report."""
    return f"days_since:{log.code}" in condition.names


def find_warning_end(definition: RegisterDefinition, log: LogDefinition, on: date) -> date:
    """Find the day before which periods are so long past that the light warns of a missing report.

    If a light of the register says how late a report may come, that rule decides about the latest one.
    """
    period = log.find_period(on)
    if period is None:
        return on
    has_rule = any(measures_delay(rule.condition, log) for rule in definition.light_rules)
    return period.previous.first if has_rule else period.first


def find_read_logs(definition: RegisterDefinition, formula: Formula | None, on: date) -> dict[str, date]:
    """Find the periodic logs from which a formula calculates, each with the first day that it reads."""
    periodic = {log.code for log in list_periodic_logs(definition)}
    firsts = dict[str, date]()
    for term in _list_calls(definition, formula) if formula and periodic else ():
        code = term.target.partition(".")[0]
        if code in periodic and term.value not in ("day", "days_since", "done", "empty"):
            first = date(on.year, 1, 1) if term.value == YEAR_TOTAL else date.min
            firsts[code] = min(first, firsts.get(code, first))
    return firsts


def _list_calls(definition: RegisterDefinition, formula: Formula) -> Iterator[Term]:
    for part in (formula, *definition.dependencies.find_behind(formula.mentions)):
        yield from (term for term in part.term.walk() if term.operator == CALL)
