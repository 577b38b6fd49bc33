"""`Revision`, which builds the next version of a register definition from individual changes."""

import re
from collections.abc import Mapping
from datetime import date
from decimal import Decimal
from hashlib import sha256

from django.utils.translation import gettext, pgettext

from taizhang.core.rule_files.yaml_syntax import Problem
from taizhang.domain.registers.columns.fields import dump_definition
from taizhang.domain.registers.definitions.reader.files import RegisterFileRefused, parse_definition
from taizhang.domain.registers.definitions.register import RegisterDefinition
from taizhang.domain.registers.versions.revisions.contents import list_light_rules, write_papers_by_code
from taizhang.domain.registers.versions.revisions.fields import set_label, set_or_remove
from taizhang.domain.registers.versions.revisions.steps import StepRevision
from taizhang.kernel.errors import N_, Refused

OF_FORMULAS = ("formulas.", "conditions.")  # The prefixes of the refusal codes for invalid formulas.
# The sections of a definition file that can refer to steps.
USING_STEPS = ("steps", "lights", "measures", "checks", "papers", "rates")
LATE = re.compile(r"\s*late\(\s*days\s*=\s*(\d+)\s*\)\s*")


def find_delay(definition: RegisterDefinition, colour: str) -> tuple[int, int] | None:
    """Find the rule `late(days=N)` among the rules for the warning light `colour`, and return its index and N.

    Return None if there is no such rule. A rule whose message contains the number N is skipped, because changing the
    days would make that message wrong.
    """
    for position, rule in enumerate(rule for rule in definition.light_rules if rule.colour == colour):
        match = LATE.fullmatch(rule.condition.text)
        if match and not (rule.sentence and match[1] in rule.sentence.zh):
            return position, int(match[1])
    return None


class Revision(StepRevision):
    """An editable copy of a register definition, from which `build` produces the next version."""

    def __init__(self, earlier: RegisterDefinition) -> None:
        super().__init__(earlier)
        self.brings_kept_entries = False  # Whether entries that were left on an even earlier version are migrated too.

    @property
    def basis(self) -> tuple[str, str]:
        """The name of the document on which the register is based, and the clause within it."""
        basis = self._content["basis"]
        return str(basis["document"]), str(basis.get("clause") or "")

    @property
    def has_changes(self) -> bool:
        """Whether the revision changes the definition, fills in values, or migrates entries from earlier versions."""
        is_edited = list(self._steps) != list(self.earlier.steps) or self._content != self._original
        return is_edited or bool(self.fills) or self.brings_kept_entries

    def describe(self, *, title: str, document: str, clause: str, ends_on: date) -> None:
        """Set the register's title, the document and clause on which it is based, and its last day."""
        set_label(self._content, "title", title)
        if (document, clause) != self.basis:
            self._content["basis"] = {"document": document, **({"clause": clause} if clause else {})}
        self.end_on(ends_on)

    def begin_on(self, day: date) -> None:
        """Set the day from which the next version applies; earlier days show the versions before it."""
        if day != self.earlier.starts_on:
            self._content["valid"]["from"] = day.isoformat()

    def end_on(self, day: date) -> None:
        """Set the last day of the register."""
        if day != self.earlier.ends_on:
            self._content["valid"]["to"] = day.isoformat()

    def set_cap_basis(self, document: str) -> None:
        """Name the document by which the register may exceed the monthly cap on burden."""
        self._content["cap_basis"] = document

    def set_add_label(self, label: str) -> None:
        """Set the label of the button that adds an entry. An empty label restores the default."""
        set_or_remove(self._content, "add_label", label and {"zh": label})

    def set_light(self, colour: str, days: int | None) -> None:
        """Make the warning light `colour` come on when a step is more than `days` days late. None removes that rule."""
        rules = list(list_light_rules(self._content, colour))
        position, before = find_delay(self.earlier, colour) or (len(rules), None)
        if days == before:
            return
        if days is not None and not any(step.get("within") or step.get("due") for step in self._steps.values()):
            raise Refused(
                N_("No step has a deadline, so this light could never come on."),
                N_("Give a step a deadline first."),
                code="registers.light",
            )
        lights = self._content.get("lights") or {}
        rule = {} if before is None else rules.pop(position)
        others = [] if days is None else [{**rule, "if": f"late(days={days})"}]
        rules = [*rules[:position], *others, *rules[position:]]
        set_or_remove(lights, colour, rules[0] if len(rules) == 1 else rules)
        set_or_remove(self._content, "lights", lights)

    def change_rates(self, code: str, first_day: date, changes: Mapping[str, Decimal]) -> None:
        """Apply `changes` to the latest rates of the rate table `code` from `first_day` on.

        Earlier days keep their rates.
        """
        since = dict(self.earlier.rates[code].since)
        since[first_day] = {**since[max(since)], **changes}
        rows = [
            {"from": day.isoformat(), "rates": {key: f"{rate:f}" for key, rate in rates.items()}}
            for day, rates in since.items()
        ]
        written = self._content["rates"][code]
        self._content["rates"][code] = {**written, "since": rows} if isinstance(written, dict) else rows

    def count_by_year_like(self, model: RegisterDefinition) -> None:
        """Replace `total(` with `year_total(` in each formula that the definition `model` has in the latter form."""
        by_year = {formula.text.replace("year_total(", "total("): formula.text for formula in model.formulas}
        for part, key in (("fields", "formula"), ("checks", "refuse_if")):
            for written in (self._content.get(part) or {}).values():
                if written.get(key) in by_year:
                    written[key] = by_year[written[key]]

    def hash(self) -> str:
        """Return a hash of the revision's effects, with which a submission is matched to its preview."""
        effects = (self.earlier.sha256, self._content, self.fills, self.brings_kept_entries)
        return sha256(repr(effects).encode()).hexdigest()

    def build(self) -> RegisterDefinition:
        """Return the next version of the definition.

        If it is inconsistent, raise `Refused` with a message worded for users of the settings page.
        """
        self._refuse_retyped_parties()
        content = write_papers_by_code(self._content, self.earlier)
        text = dump_definition({**content, "version": self.earlier.version + 1})
        try:
            return parse_definition(text.encode(), self.earlier.code)
        except RegisterFileRefused as refused:
            problem = refused.problems[0]
            raise self._explain_step(problem) or self._explain(problem.refused) from refused

    def _explain_step(self, problem: Problem) -> Refused | None:
        """Return a refusal that names what depends on a step which was removed, moved or made closing.

        Return None if `problem` has another cause.
        """
        part, _dot, below = problem.path.partition(".")
        code = below.partition(".")[0]
        named = {str(value) for value in problem.refused.values.values()}
        steps = [step.label for step in self.earlier.steps.values() if step.code in named]
        removed = [step.label for step in self.earlier.steps.values() if step.code not in self._steps]
        if not (steps or (removed and part in USING_STEPS)):
            return None
        return Refused(
            N_("“{user}” depends on this step as it is: {steps}."),
            N_("Keep the step in its place; you can rename it."),
            code="registers.revision",
            user=self._name_dependant(part, code),
            steps=steps or removed,
        )

    def _name_dependant(self, part: str, code: str) -> object:
        """Return the label of the item `code` in the definition's section `part`, or else the register's title."""
        written = self._content[part].get(code) if part in USING_STEPS else None
        if isinstance(written, dict) and (label := written.get("label") or written.get("title")):
            return label["zh"]
        if part == "lights":
            return pgettext("register", "Lights")
        return self.earlier.title

    def _explain(self, fault: Refused) -> Refused:
        """Reword a definition error for the settings page, which shows columns but no formulas."""
        written = self._content["fields"]
        retyped = [field.label for code, field in self.earlier.fields.items() if written[code]["type"] != field.type]
        if retyped and fault.code.startswith(OF_FORMULAS):
            return Refused(
                N_("A formula, figure or check of the register needs the present type of: {fields}."),
                N_("Keep the type, or add a new field."),
                code="registers.revision",
                fields=retyped,
            )
        return Refused(
            N_("This does not agree with the other settings of the register: {reason}"),
            N_("Nothing was changed."),
            code="registers.revision",
            reason=fault.sentence(gettext),
        )
