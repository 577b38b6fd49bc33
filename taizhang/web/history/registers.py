"""Format the history of a register entry, using the labels of the register's definition."""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from datetime import datetime
from itertools import chain, pairwise
from typing import Any

from django.db.models import QuerySet
from django.utils.translation import gettext

from taizhang.core.language import in_words
from taizhang.core.models import AuditEntry
from taizhang.core.personal_numbers.masking import treat_as_register
from taizhang.domain.registers.calculation.states import load_states
from taizhang.domain.registers.calculation.withholding import find_withheld_fields
from taizhang.domain.registers.catalogue.sealing import is_sealed, name_openly
from taizhang.domain.registers.models import Entry
from taizhang.domain.registers.steps.unapproved import DecisionReader
from taizhang.domain.registers.values.queries import find_names
from taizhang.domain.registers.values.written_texts import find_contact, find_misfit
from taizhang.web.access.verbs import get_verb_label
from taizhang.web.history.entries import Change, ChangeFormatter, RawChange
from taizhang.web.registers.showing import show_masked, show_value
from taizhang.web.ui.formats import NOTHING
from taizhang.web.ui.pages import PageRequest

VERBS = "registers."
CORRECTION = "registers.change"
Values = dict[str, Any]


class _Misfit(str):
    """The raw text of an imported cell that was not a valid value for its field."""

    __slots__ = ()


class EntryFormatter(ChangeFormatter):
    """A formatter for the audit entries about one register entry.

    Without `detailed`, it hides the values, and also the entry's name if the register is sealed.
    """

    def __init__(self, request: PageRequest, entry: Entry, rows: QuerySet[AuditEntry], *, detailed: bool) -> None:
        treat_as_register()
        detailed = detailed and entry.cleared_on is None
        self.detailed = detailed
        self.requirement_names = {}
        self.name = entry.name if detailed else name_openly(entry)
        definition = entry.register.readable
        self._fields = definition.typed_fields if definition else {}
        self._steps = definition.steps if definition else {}
        self._logs = definition.logs if definition else {}
        self._show = show_masked if is_sealed(entry.register_id) else show_value
        self._corrected = _match_corrections(entry, rows) if detailed else {}
        self._concealed = self._find_concealed_fields(request, entry) if definition and self._corrected else set()
        snapshots = list(chain.from_iterable(self._corrected.values()))
        self._names = find_names(self._fields.values(), snapshots, request.on) if snapshots else {}

    @staticmethod
    def _find_concealed_fields(request: PageRequest, entry: Entry) -> set[str]:
        """Return the codes of the fields whose values the register entry's page conceals from the user."""
        withheld = find_withheld_fields([entry], request.today).get(entry.pk)
        if not withheld:
            return set()
        [state] = load_states([entry], request.today)
        return DecisionReader([state], request.by, request.account).list_hidden(state, withheld)

    def describe(self, entry: AuditEntry) -> str:
        """Describe an audited action, naming the affected steps and logs or else this register entry.

        The description is about this entry alone, even if the action affected many entries.
        """
        if not entry.verb.startswith(VERBS):
            return super().describe(entry)
        changed_parts = gettext(", ").join(self._name_parts(entry.details))
        return f"{get_verb_label(entry.verb)}{gettext(': ')}{changed_parts or self.name}"

    def _name_parts(self, details: Values) -> Iterator[str]:
        """Yield the labels of the register steps and logs named in an audit entry's details."""
        for definitions, single_key, list_key in ((self._steps, "step", "steps"), (self._logs, "log", "logs")):
            for code in [details[single_key]] if single_key in details else details.get(list_key, ()):
                yield in_words(definitions[code].label) if code in definitions else code

    def changes(self, entry: AuditEntry) -> list[Change]:
        """List the changes to fields that an audit entry records.

        If the old values are hidden or were not stored, each change has only the field's label.
        """
        # The old and new texts of cells that were imported again with new settings.
        if self.detailed and (texts := entry.details.get("texts")):
            return [Change(self.label(code), old or NOTHING, new or NOTHING) for code, (old, new) in texts.items()]
        if entry.number in self._corrected:
            return super().changes(entry)
        return [Change(self.label(code), "", "") for code in entry.details.get("fields", ())]

    def list_raw(self, entry: AuditEntry) -> Iterable[RawChange]:
        """Return the values before and after a correction."""
        if entry.number not in self._corrected:
            return ()
        before, after = self._corrected[entry.number]
        return [RawChange(code, _read(before, code), _read(after, code)) for code in entry.details["fields"]]

    def label(self, name: str) -> str:
        """Return the label of a register field, or its code if the register no longer has it."""
        return in_words(self._fields[name].label) if name in self._fields else name

    def format_value(self, name: str, value: Any) -> str:
        """Format a field's value as the register entry's page does, with a dash for a removed field."""
        if name in self._concealed and value is not None:
            return gettext("(shown after approval)")
        field = self._fields.get(name)
        if field and isinstance(value, _Misfit):
            return str(value)
        return (field and self._show(field, value, self._names)) or NOTHING


def _read(values: Values, code: str) -> Any:
    text = find_misfit(values, code) or find_contact(values, code)
    return values.get(code) if text is None else _Misfit(text)


def _match_corrections(entry: Entry, rows: QuerySet[AuditEntry]) -> dict[int, tuple[Values, Values]]:
    """Return a register entry's values before and after each correction, keyed by the correction's audit number."""
    corrections = list(entry.corrections.all())
    if not corrections:
        return {}
    states: Sequence[Values] = [*(each.before for each in corrections), entry.values]
    pairs_by_correction: dict[tuple[datetime, frozenset[str]], list[tuple[Values, Values]]] = defaultdict(list)
    for correction, pair in zip(corrections, pairwise(states), strict=True):
        pairs_by_correction[correction.at, frozenset(correction.fields)].append(pair)
    audit_rows = rows.filter(verb=CORRECTION).order_by("-number").values_list("number", "at", "details__fields")
    return {
        number: pairs.pop()
        for number, at, fields in audit_rows
        if (pairs := pairs_by_correction[at, frozenset(fields or ())])
    }
