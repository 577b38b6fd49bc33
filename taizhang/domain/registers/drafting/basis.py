"""The code, title, legal basis and validity of a new register, read from the answers to an import's questions."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import date

from taizhang.core.import_questions import Answers
from taizhang.domain.orgs.spelling import syllables
from taizhang.domain.registers.models import Register
from taizhang.domain.registers.values.validation import TEN_YEARS
from taizhang.domain.registers.versions.burden import require_near_end
from taizhang.domain.registers.versions.codes import find_free_code
from taizhang.kernel.errors import N_, Refused
from taizhang.kernel.tables.values import read_exact_day

CODE = "register"
TITLE = "title"
DOCUMENT = "document"
ENDS_ON = "ends_on"
CAP_BASIS = "cap_basis"


@dataclass(frozen=True, slots=True)
class Basis:
    """The identifying details of a new register: its code, title, founding document and period of validity."""

    code: str
    title: str
    document: str
    starts_on: date
    ends_on: date
    cap_basis: str = ""  # The document by which the register may exceed the cap on burden.
    # The reasons for collecting fields that the system seems to know already, keyed by field code.
    reasons: Mapping[str, str] = field(default_factory=dict)


def read_basis(proposed_title: str, answers: Answers, today: date) -> Basis:
    """Build the `Basis` of a new register from `answers`. It is valid from 1 January, by default until 31 December."""
    title = answers.get(TITLE) or proposed_title
    code = answers.get(CODE) or propose_code(title)
    if code != (free := find_free_code(code)):
        raise Refused(
            N_("A new register cannot have the code “{name}”."),
            N_("Choose a code that no register has, such as “{free}”."),
            code="registers.code",
            name=code[:40],
            free=free,
        )
    if answers.get(DOCUMENT):  # Until the document is answered, the title is only a proposal.
        _refuse_ended_namesake(title, today)
    days = date(today.year, 1, 1), _read_last_day(answers, today)
    return Basis(code, title, answers.get(DOCUMENT, ""), *days, cap_basis=answers.get(CAP_BASIS, "").strip())


def propose_code(title: str) -> str:
    """Return an unused register code made from the pinyin of `title`."""
    return find_free_code("-".join(syllables(title)))


def _refuse_ended_namesake(title: str, today: date) -> None:
    ended = Register.objects.begun(today).filter(title_zh=title, ends_on__lt=today, withdrawn_at=None).first()
    if ended is not None:
        raise Refused(
            N_("There is already a register “{register}”, which ended on {last}."),
            N_("Continue it or begin it afresh on its page {address}, or give the new one another name."),
            code="registers.ended-namesake",
            register=ended.title,
            last=ended.ends_on,
            address=f"/registers/{ended.code}/",
        )


def _read_last_day(answers: Answers, today: date) -> date:
    if not answers.get(ENDS_ON):
        return date(today.year, 12, 31)
    day = read_exact_day(answers[ENDS_ON], today + TEN_YEARS)
    require_near_end(day, today, earliest=today)
    return day
