"""Find the rows of one file that are about the same applicant."""

from collections import defaultdict
from collections.abc import Iterator, Sequence

from taizhang.core.import_questions import Fault
from taizhang.domain.orgs.merges.likeness import are_alike
from taizhang.domain.procedures.admission.imports.cases import Case
from taizhang.domain.procedures.admission.imports.roster import agree, know_day
from taizhang.domain.registers.definitions.register import RegisterDefinition
from taizhang.domain.registers.imports.changes.repetitions import refuse_double
from taizhang.domain.registers.values.written_texts import field_code, is_given, select_cell


def join_sheets(definition: RegisterDefinition, cases: Sequence[Case]) -> dict[Case, Case]:
    """Complete the furthest row of a person from the sheets of earlier stages; return those rows, each with it."""
    places = {code: place for place, code in enumerate(definition.steps)}
    ordered = sorted(cases, key=lambda case: max(map(places.__getitem__, case.steps), default=-1), reverse=True)
    joined = {case: first for case, first in _pair(definition, ordered) if _continues(case, first)}
    for case, first in joined.items():
        for code, day in case.steps.items():
            first.steps[code] = first.steps.get(code) or day
        for code in set(map(field_code, case.typed.values)):
            if not is_given(first.typed.values, code):
                first.typed.values.update(select_cell(case.typed.values, code))
        if case.match.traits.id_index or first.match.traits.born_on is None:
            first.match = case.match
    return joined


def _continues(case: Case, first: Case) -> bool:
    days = ((day, first.steps.get(code)) for code, day in case.steps.items())
    do_agree = all(agree(know_day(day), know_day(other)) for day, other in days if day and other)
    return do_agree and case.typed.row.part != first.typed.row.part


def find_doubles(definition: RegisterDefinition, cases: Sequence[Case]) -> dict[Case, Fault]:
    """Return the new rows that nothing tells apart from another one."""
    ordered = sorted(cases, key=lambda case: case.entry is None and case.person is None)
    return {
        case: case.typed.row.refuse(definition.key, refuse_double(case.name, first.typed.row.number))
        for case, first in _pair(definition, ordered)
        if case.entry is None and case.person is None
    }


def _pair(definition: RegisterDefinition, cases: Sequence[Case]) -> Iterator[tuple[Case, Case]]:
    """Pair rows with an earlier one of the same person. An application that was given up may be followed by another."""
    endings = {code for code, step in definition.steps.items() if step.between and step.closes}
    named = defaultdict[str, list[Case]](list)
    for case in (case for case in cases if endings.isdisjoint((*case.steps, *case.taken))):
        if first := next((other for other in named[case.name] if _is_same_person(case, other)), None):
            yield case, first
        else:
            named[case.name].append(case)


def _is_same_person(case: Case, other: Case) -> bool:
    traits = case.match.traits
    if traits.id_index and traits.id_index == other.match.traits.id_index:
        return True
    is_beside = case.typed.place.organization == other.typed.place.organization
    return is_beside and are_alike(traits, other.match.traits)
