"""Propose the number of a report or a letter in its form."""

from dataclasses import dataclass
from datetime import date

from django.utils.translation import gettext

from taizhang.domain.reports.numbering import DocumentNumbers, IssueNumbers
from taizhang.kernel.text.document_numbers import write_example


@dataclass(frozen=True, slots=True)
class NumberInput:
    """The number that is proposed, if any, and the sentence that says where it comes from."""

    value: str
    help: str


def propose_number(numbers: DocumentNumbers | IssueNumbers, on: date) -> NumberInput:
    """Propose the number after an office's last one, and name that one."""
    if numbers.last:
        sentence = gettext("It follows {last}, the last one in this system. Compare it with your office's register.")
    elif isinstance(numbers, IssueNumbers):
        sentence = gettext("It is the year's first issue in this system. Change the number if there were others.")
    else:
        sentence = gettext("Enter the number from your office's register, as in {example}.")
    return NumberInput(str(numbers.propose() or ""), sentence.format(last=numbers.last, example=write_example(on.year)))
