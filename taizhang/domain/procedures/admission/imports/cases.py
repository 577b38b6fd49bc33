"""The `Case` of one applicant in an imported list, which joins the row to the stored person and entry."""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, field
from datetime import date
from uuid import UUID

from taizhang.core.import_questions import Answers, Question
from taizhang.domain.imports.cells import name_some
from taizhang.domain.orgs.models import Membership, Person
from taizhang.domain.procedures.admission.applicants import ApplicantMatch
from taizhang.domain.registers.imports.rows import STEP, TypedRow
from taizhang.domain.registers.models import Entry
from taizhang.kernel.identity import mask_numbers

MOST_NAMED = 30  # The most applicants that a question names.
SKIP = "skip"  # The answer that leaves the rows concerned out of the import.

# Days keyed by the code of their step. None means that the step was taken on an unknown day.
Days = dict[str, date | None]


@dataclass(slots=True, eq=False)
class Case:
    """One applicant's row in an imported list, with the steps that it states, and the matched person and entry."""

    typed: TypedRow
    match: ApplicantMatch
    steps: Days
    stage: str = ""  # The code of the step that the row's stage corresponds to.
    person: Person | None = None
    membership: Membership | None = None  # The person's latest membership.
    entry: Entry | None = None
    taken: Days = field(default_factory=dict)  # The steps already recorded in the entry.
    # Days beyond the row's stage, set aside because they may only be planned.
    later: Days = field(default_factory=dict)
    # For each step, the heading and text of the cell that states it.
    grounds: dict[str, str] = field(default_factory=dict)
    proposals: dict[str, str] = field(default_factory=dict)  # For each step, the title or note that suggests it.
    # The keys of the columns in which the row contradicts the stored records.
    differences: list[str] = field(default_factory=list)

    @property
    def name(self) -> str:
        """The applicant's name as the row gives it."""
        return self.match.traits.name

    @property
    def keeper_id(self) -> UUID:
        """The ID of the organisation that keeps the applicant's entry, or will keep the new one."""
        return self.entry.organization_id if self.entry else self.typed.place.organization.pk

    def has_column(self, step: str) -> bool:
        """Check whether the row's table has a column for the day of `step`."""
        return f"{STEP}{step}" in self.typed.row.table.head.columns

    def drop_steps(self, codes: Iterable[str]) -> None:
        """Leave the steps `codes` out of the import, and list their cells in the preview as not stored."""
        for code in [code for code in codes if code in self.steps]:
            del self.steps[code]
            if f"{STEP}{code}" in self.typed.row.cells:
                self.typed.unstored.append(f"{STEP}{code}")


def ask_about_cases(
    answers: Answers, key: str, text: str, options: Sequence[tuple[str, str]], names: Sequence[str]
) -> Iterator[Question]:
    """Yield one question about the applicants in `names`, unless there are none or `answers` has its answer."""
    if names and answers.get(key) not in dict(options):
        example = mask_numbers(name_some(list(names), MOST_NAMED))
        yield Question(key, text % {"count": len(names)}, len(names), tuple(options), example=example)
