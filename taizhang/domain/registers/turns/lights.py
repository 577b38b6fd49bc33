"""The explanations of an entry's warning light, and the actions that would clear it.

If a light rule has no sentence of its own, one is built from the parts of its condition that are true.

A register's definition has light rules, each with a colour and a condition (`definitions/lights.py`). `list_alerts`
explains the rules of the entry's current colour that hold, and adds an alert for each log with overdue reports. A
condition is a tree of `Term` objects (`kernel/rules/terms.py`), which `_explain_rule` takes apart:

1. Each true operand of an outermost `or` is an "alternative", and gives one alert.
2. An alternative is split at `and` into "tests", the simple conditions that make it true.
3. Tests that only say how far the entry has come ("preconditions") are dropped, unless no others remain.
4. Each remaining test is worded as a `_Clause`, with the step or log that would resolve it as its action.

For example, if a rule holds because the step "Start" is done and the log "Progress" has no rows, the alert says only
that "Progress" has no record yet, and its action is that log.
"""

from collections.abc import Iterator, Sequence
from copy import copy
from dataclasses import dataclass, replace
from datetime import date
from decimal import ROUND_HALF_UP, Decimal
from operator import attrgetter

from django.utils import translation
from django.utils.timezone import localdate

from taizhang.core.rule_files.wording import Wording
from taizhang.domain.registers.calculation.formula_words import FormulaWords
from taizhang.domain.registers.calculation.gap_words import name_periods
from taizhang.domain.registers.calculation.gaps import list_missing, list_overdue
from taizhang.domain.registers.calculation.states import CENT, EntryState
from taizhang.domain.registers.definitions.lights import PLACEHOLDER, LightRule
from taizhang.domain.registers.definitions.register import LogDefinition
from taizhang.domain.registers.definitions.reports import list_periodic_logs, measures_delay
from taizhang.domain.registers.definitions.steps import StepDefinition
from taizhang.domain.registers.models import StepTaken
from taizhang.domain.registers.turns.outlook import find_next_deadline
from taizhang.kernel.errors import N_
from taizhang.kernel.rules.formulas import Formula
from taizhang.kernel.rules.terms import CALL, Term

LANGUAGES = ("zh-hans", "en")  # The order matches the fields of `Wording`.


@dataclass(frozen=True, slots=True)
class Alert:
    """One reason for an entry's warning light. `action` is the code of a log, or of a step that can be taken now."""

    colour: str
    sentence: Wording
    action: str = ""
    is_log: bool = False
    action_label: Wording | None = None
    is_gap: bool = False  # Whether the alert lists the periods for which its log has no report.


@dataclass(frozen=True, slots=True)
class _Clause:
    words: Wording
    action: str = ""


def list_alerts(state: EntryState) -> list[Alert]:
    """List the reasons for the colour of an entry's warning light, and always any missing reports."""
    return _explain_rules(state, _list_holding_rules(state))


def list_shown_alerts(state: EntryState) -> list[Alert]:
    """List the reasons for an entry's warning light for display on pages.

    A review that takes too long is among them.
    """
    return [*_explain_beyond_review(state), *_explain_long_reviews(state)]


def _explain_long_reviews(state: EntryState) -> list[Alert]:
    """Build an alert for each step or log in which something has awaited review for too long."""
    if state.ending or not state.definition.lights:
        return []
    alerts: dict[Wording, Alert] = {}
    for row in sorted(state.long_reviews, key=attrgetter("at")):
        part = (
            state.definition.steps.get(row.step) if isinstance(row, StepTaken) else state.definition.logs.get(row.log)
        )
        if part:
            days = Decimal((state.on - localdate(row.at)).days)
            sentence = translate_both(N_("“{name}” has awaited review for {number} days"), days, name=part.label)
            alerts.setdefault(part.label, Alert("yellow", sentence))
    return list(alerts.values())


def _explain_beyond_review(state: EntryState) -> list[Alert]:
    """Explain the rules that hold. Those that the approval of the waiting step would end give one alert about it."""
    rules = _list_holding_rules(state)
    step = state.definition.steps.get(state.waiting.step) if state.waiting else None
    if state.waiting is None or step is None:
        return _explain_rules(state, rules)
    approved = copy(state.waiting)
    approved.confirmed = True
    after_approval = state.counted.with_step(approved)
    lasting = [rule for rule in rules if rule.condition.holds(after_approval)]
    alerts = _explain_rules(state, lasting)
    if len(lasting) < len(rules):
        sentence = translate_both(N_("“{step}” awaits review, and its approval ends this warning"), step=step.label)
        alerts.append(Alert(rules[0].colour, sentence))
    return alerts


def _list_holding_rules(state: EntryState) -> list[LightRule]:
    colour = state.light
    rules = (rule for rule in state.definition.light_rules if rule.colour == colour)
    return [rule for rule in rules if rule.condition.holds(state.counted)]


def _explain_rules(state: EntryState, rules: Sequence[LightRule]) -> list[Alert]:
    """Build the distinct alerts for `rules`, followed by one for each periodic log with overdue reports."""
    lacking = [log for log in list_periodic_logs(state.definition) if not state.ending and list_overdue(state, log)]
    rules = [rule for rule in rules if not any(_only_asks_for(rule, log) for log in lacking)]
    alerts = (_build_alert(state, rule, clause) for rule in rules for clause in _explain_rule(state.counted, rule))
    return [*dict.fromkeys(alerts), *(_build_gap_alert(state, log) for log in lacking)]


def list_red_alerts_of(state: EntryState, step: str) -> list[Alert]:
    """List the reasons for an entry's red light that would not exist without its recorded `step`."""
    without = replace(state, steps=[taken for taken in state.steps if taken.step != step])
    earlier = {alert.sentence for alert in list_alerts(without)}
    return [alert for alert in list_alerts(state) if alert.colour == "red" and alert.sentence not in earlier]


def describe_delay(state: EntryState) -> Wording | None:
    """Return a sentence on how many days an entry is past its next deadline, or None if it has no deadline."""
    deadline = find_next_deadline(state)
    return _explain_delay(state, *deadline).words if deadline else None


def _only_asks_for(rule: LightRule, log: LogDefinition) -> bool:
    """Return whether the warning light's `rule` merely reports late rows of `log`.

    Such a rule duplicates the standard alert about missing periods.
    """
    return rule.colour == "yellow" and rule.action == log.code and measures_delay(rule.condition, log)


def _build_gap_alert(state: EntryState, log: LogDefinition) -> Alert:
    names = []
    for lang in LANGUAGES:
        with translation.override(lang):
            names.append(name_periods(list_missing(state, log)))
    sentence = translate_both(N_("“{name}” has no report for {periods}"), name=log.label, periods=Wording(*names))
    return Alert("yellow", sentence, log.code, True, translate_both(N_("Add the missing reports")), is_gap=True)


def _explain_delay(state: EntryState, due_on: date, step: StepDefinition) -> _Clause:
    days = Decimal((state.on - due_on).days)
    return _Clause(translate_both(N_("“{name}” is {number} days overdue"), name=step.label, number=days), step.code)


def _build_alert(state: EntryState, rule: LightRule, clause: _Clause) -> Alert:
    """Build the `Alert` for one `clause` of the explanation of a warning light's `rule`.

    The alert suggests the rule's action, or else the clause's. A step is suggested only if it can be taken now.
    """
    code = rule.action or clause.action
    if step := next((step for step in state.next_steps if step.code == code), None):
        return Alert(rule.colour, clause.words, code, False, translate_both(N_("Record “{step}”"), step=step.label))
    if log := state.definition.logs.get(code):
        label = log.add_label or translate_both(N_("Record “{step}”"), step=log.label)
        return Alert(rule.colour, clause.words, code, True, label)
    return Alert(rule.colour, clause.words)


def _explain_rule(state: EntryState, rule: LightRule) -> Iterator[_Clause]:
    """Yield the rule's own sentence with its numbers filled in, or else one clause for each true alternative."""
    if rule.sentence:
        numbers = {name: _write_number(formula.value(state)) for name, formula in rule.numbers.items()}
        texts = (PLACEHOLDER.sub(lambda match: numbers[match[1]], rule.sentence.words(lang)) for lang in LANGUAGES)
        yield _Clause(Wording(*texts))
        return
    for alternative in _list_true_alternatives(state, rule.condition.term):
        tests = _list_true_tests(state, alternative)
        decisive = [test for test in tests if not _is_precondition(state, test, tests)] or tests
        clauses = [_explain_test(state, test) for test in decisive]
        zh = "，".join(clause.words.zh for clause in clauses)
        en = "; ".join(clause.words.en for clause in clauses)
        yield _Clause(Wording(zh, en), next((clause.action for clause in clauses if clause.action), ""))


def _list_true_alternatives(state: EntryState, term: Term) -> list[Term]:
    if term.operator == "or":
        return [part for operand in term.operands for part in _list_true_alternatives(state, operand)]
    return [term] if term.find_value(state) is True else []


def _list_true_tests(state: EntryState, term: Term) -> list[Term]:
    """List the simple tests that together make the true condition `term` true."""
    if term.operator == "or":
        return _list_true_tests(state, _list_true_alternatives(state, term)[0])
    if term.operator == "and":
        return [test for operand in term.operands for test in _list_true_tests(state, operand)]
    return [term]


def _is_precondition(state: EntryState, test: Term, tests: Sequence[Term]) -> bool:
    """Return whether `test`, one of the conditions `tests` of a warning light, only says at which step it applies.

    Such a condition is not part of the problem that the warning reports.
    """
    if test.operator == "not" and _calls(test.operands[0], "done"):
        # That a step is not done is itself the complaint, unless a test reads a log or the step may never come.
        is_about_log = any(not Formula("", other).mentions.isdisjoint(state.definition.logs) for other in tests)
        return is_about_log or not state.definition.steps[test.operands[0].target].expected
    return _calls(test, "done")


def _explain_test(state: EntryState, test: Term) -> _Clause:
    """Word one test with a prepared sentence if there is one, and otherwise by spelling out its formula."""
    if _calls(test, "late") and (deadline := find_next_deadline(state)):
        return _explain_delay(state, *deadline)
    # The subject is the first operand, such as the left side of a comparison or the term that `not` negates.
    subject = test.operands[0] if test.operands else test
    action = subject.target if subject.target in state.definition.logs or _calls(subject, "done") else ""
    if sentence := _choose_sentence(state, test, subject):
        name = state.definition.find_label(subject)
        return _Clause(translate_both(sentence, name=name, number=subject.find_value(state)), action)
    words = FormulaWords(Formula("", test), state)
    return _Clause(Wording(*map(words.words, LANGUAGES)), action)


def _choose_sentence(state: EntryState, test: Term, subject: Term) -> str:
    """Return the message template that explains a common condition (`test`) of a warning light, or ""."""
    is_log = subject.target in state.definition.logs
    if _calls(subject, "count") and is_log and subject.find_value(state) == 0:
        return N_("“{name}” has no record yet")
    if test.operator not in (">", ">="):
        return ""
    if _calls(subject, "lag"):
        return N_("“{name}” is {number} percent behind the plan")
    days = subject.find_value(state) if _calls(subject, "days_since") else None
    if not isinstance(days, Decimal):
        return ""
    if is_log:
        return N_("“{name}” has had no new record for {number} days")
    return N_("“{name}” was {number} days ago") if days > 0 else N_("“{name}” is near")


def _calls(term: Term, function: str) -> bool:
    return term.operator == CALL and term.value == function


def translate_both(sentence: str, number: object = None, **labels: Wording) -> Wording:
    """Translate the template `sentence` into Chinese and English, and fill in `number` and the `labels`."""
    texts = []
    for lang in LANGUAGES:
        with translation.override(lang):
            names = {name: label.words(lang) for name, label in labels.items()}
            texts.append(translation.gettext(sentence).format(number=_write_number(number), **names))
    return Wording(*texts)


def _write_number(value: object) -> str:
    return f"{value.quantize(CENT, ROUND_HALF_UP).normalize():,f}" if isinstance(value, Decimal) else "—"
