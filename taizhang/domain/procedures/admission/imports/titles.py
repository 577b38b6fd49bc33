"""Ask the user to confirm applicants' stages that come only from a title, note, group heading or sheet name."""

from collections import defaultdict
from collections.abc import Iterator, Sequence

from django.utils.translation import gettext

from taizhang.core.import_questions import Answers, Question
from taizhang.domain.imports.cells import name_some
from taizhang.domain.procedures.admission.imports.cases import MOST_NAMED, Case
from taizhang.domain.procedures.admission.imports.vocabulary import list_step_words
from taizhang.domain.procedures.admission.milestones import list_reached
from taizhang.domain.registers.definitions.register import RegisterDefinition
from taizhang.kernel.identity import mask_numbers
from taizhang.kernel.tables.corrections import NO, YES

# The key of the question. After the answer EACH, each title gets its own key: this one, a colon and the title.
TITLED = "titled"
EACH = "each"
LONGEST_LINE = 40  # The most characters of a title that a question quotes.


def shorten_line(line: str) -> str:
    """Shorten the title `line` and mask its numbers, for quoting in a question and in the question's key."""
    return mask_numbers(" ".join(line.split()))[:LONGEST_LINE]


def find_answer(answers: Answers, line: str) -> str:
    """Return the user's answer to whether the stage in the title `line` is true of its rows: YES, NO or ""."""
    given = (answers.get(key) for key in (f"{TITLED}:{shorten_line(line)}", TITLED))
    return next((answer for answer in given if answer in (YES, NO)), "")


def settle_proposals(definition: RegisterDefinition, answers: Answers, cases: Sequence[Case]) -> list[Question]:
    """Remove from `cases` the admission stages that only a title suggests, and return questions about them."""
    unanswered = _group_unanswered(definition, answers, cases)
    if not unanswered:
        return []
    words = list_step_words(definition, "stages")
    for (_line, code), group in unanswered.items():
        for case in group:
            _withdraw(case, code)
    groups = {(shorten_line(line), words[code][0]): group for (line, code), group in unanswered.items()}
    if answers.get(TITLED) == EACH:
        return [_ask(f"{TITLED}:{claim[0]}", {claim: group}) for claim, group in groups.items()]
    return [_ask(TITLED, groups)]


def _group_unanswered(
    definition: RegisterDefinition, answers: Answers, cases: Sequence[Case]
) -> dict[tuple[str, str], list[Case]]:
    """Group the `cases` whose stage rests only on a title that the user has not confirmed, by title and step code."""
    groups = defaultdict[tuple[str, str], list[Case]](list)
    for case in cases:
        for code in _list_unconfirmed(definition, case):
            title = case.proposals[code]
            if not find_answer(answers, title):
                groups[title, code].append(case)
    return groups


def _list_unconfirmed(definition: RegisterDefinition, case: Case) -> Iterator[str]:
    """Yield the codes of the admission steps that only a table's title suggests for the imported row `case`.

    Steps up to the last one that the row's cells, the stored application or the roster confirm are left out.
    """
    if not case.proposals:
        return
    confirmed_codes = {*(case.grounds.keys() & case.steps.keys()), *case.taken}
    confirmed_codes |= {milestone.decision for milestone in list_reached(definition, case.membership)}
    ordered_codes = [code for code, step in definition.steps.items() if not step.between]
    for code in reversed(ordered_codes):
        if code in confirmed_codes:
            return
        if code in case.proposals:
            yield code


def _withdraw(case: Case, code: str) -> None:
    case.steps.pop(code, None)
    del case.proposals[code]
    if case.stage == code:
        case.stage = ""


def _ask(key: str, groups: dict[tuple[str, str], list[Case]]) -> Question:
    claim = gettext("by “%(line)s”, %(count)s people are %(stage)s")
    claims = [claim % {"line": line, "count": len(group), "stage": stage} for (line, stage), group in groups.items()]
    text = gettext("No cell of their own rows says so, but %(claims)s. Is that true?")
    options = [(YES, gettext("Yes, they have reached that stage")), (NO, gettext("Not so: go by their own rows"))]
    if len(groups) > 1 and key == TITLED:
        options.append((EACH, gettext("Decide for each title")))
    names = [case.name for group in groups.values() for case in group]
    question_text = text % {"claims": gettext(", ").join(claims)}
    return Question(key, question_text, len(names), tuple(options), example=name_some(names, MOST_NAMED))
