"""Take the answers about a file: check them, and add what the same person answered for the last one of its layout."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from hashlib import sha256
from typing import Any

from django.utils.translation import gettext

from taizhang.core.actor import Actor
from taizhang.core.import_questions import Answers, file_key, split_key
from taizhang.domain.imports.answer_memory import SUBJECT, recall_subject, remember_subjects
from taizhang.domain.imports.cells import LASTING_QUESTIONS
from taizhang.domain.imports.checks.doubts import DOUBT
from taizhang.domain.imports.checks.rules import HEADINGS, Findings, SpokenQuestion
from taizhang.domain.imports.table_views import STORE, TableView
from taizhang.domain.orgs.models import ImportRun
from taizhang.domain.orgs.models.import_run import ImportState
from taizhang.kernel.errors import N_, Refused
from taizhang.kernel.tables.cells import Correction, filled
from taizhang.kernel.tables.corrections import CONTINUES, IMPORT, LEFT_OUT, SKIP, Role, is_correction
from taizhang.kernel.tables.head_rows import SOUGHT_ROWS
from taizhang.kernel.tables.memory import recall_corrections, remember_corrections
from taizhang.kernel.tables.table import Table

LASTING_ANSWERS = {("list", "things"), ("elsewhere", "same"), ("elsewhere", "new")}  # beside LASTING_QUESTIONS
ENTRY_CELLS = 4  # a row with as many filled cells is an entry, rather than a note or a line of signatures
REMEMBERED = "remembered "  # before the corrections that an applied run holds for the next file
# These change a register itself, which the next file finds as it then is.
PASSING_NAMES = ("type:", "key:")
PASSING_VALUES = (STORE, "new")
# How the keys of questions begin. An answer that is given in advance prevents its question, so only these tell a typo.
QUESTION_NAMES = {
    *("below", "file", "new", "office", "order", "sheet", "sheets", "skip-file", "subject", "word"),
    *("absence-day", "branch", "day", "locked", "namesakes", "october", "person", "remark", "remarks", "standing"),
    *("confirmation", "document", "ends_on", "list", "organization", "register", "title"),
    *("blank", "column", "first_year", "keeper", "months", "outside", "period", "share", "total", "unit", "words"),
    *("again", "earlier", "elsewhere", "emptied", "gone", "names", "year"),
    *("differences", "moved", "planned", "unconfirmed", "unlisted"),
    *("branch-of", "duties", "early", "entry-days", "kind", "kinds", "plan", "roll", "source"),
}


def clean_answers(answers: Answers) -> dict[str, str]:
    """Return answers as they are stored. An empty one says nothing, except that it takes a correction back."""
    cleaned = {}
    for key, written in answers.items():
        file, own = split_key(key)
        text = written.strip()
        if own == HEADINGS and text:
            cleaned[file_key(file, f"row:{text}")] = str(Role.HEADING)
        elif (text or corrects_reading(own)) and not key.startswith(REMEMBERED):
            cleaned[key] = text
    return cleaned


def corrects_reading(key: str) -> bool:
    """Return whether an answer changes how a sheet is read, or what one of its tables lists."""
    own = split_key(key)[1]
    return is_correction(own) or own.startswith(SUBJECT)


def has_corrections(answers: Answers) -> bool:
    """Return whether some answers correct how a sheet is read."""
    return any(value and corrects_reading(key) for key, value in answers.items())


def refuse_unfit(answers: Answers, findings: Findings, known: Iterable[SpokenQuestion] = ()) -> None:
    """Refuse answers that name no file of the import, or that their column or their open question does not offer."""
    offered = {(question["key"], value) for question in known for value, _words in question["options"]}
    open_options = {question["key"]: dict(question["options"]) for question in findings.questions}
    for key, value in answers.items():
        file, own = split_key(key)
        if not value or (key, value) in offered:
            continue
        if is_correction(own):
            _refuse_other_file(key, findings.views)
            allowed = _list_allowed(own, [view for view in findings.views if view.file == file])
        else:
            allowed = list(open_options.get(key, ())) or None
        if allowed is not None and value not in allowed:
            raise _unfit_error(key, value, allowed)


def note_unused(answers: Answers, known: Iterable[SpokenQuestion], standing: Iterable[SpokenQuestion]) -> Iterator[str]:
    """Name the answers that have no effect: no question has their key, or it still stands and lacks such an option."""
    asked = {question["key"] for question in known}
    options = {question["key"]: dict(question["options"]) for question in standing}
    for key, value in answers.items():
        own = split_key(key)[1]
        if is_correction(own) or key.startswith((REMEMBERED, DOUBT)):
            continue
        if key in options:
            is_used = not options[key] or value in options[key]
        else:
            is_used = key in asked or own.partition(":")[0] in QUESTION_NAMES
        if not is_used:
            yield describe_unused(f"{key}={value}")


def describe_unused(answer: str) -> str:
    """Return the note that an answer has no effect."""
    return gettext("The answer “%(answer)s” fits no question and was ignored. Check its spelling.") % {"answer": answer}


def _refuse_other_file(key: str, views: Sequence[TableView]) -> None:
    files = list(dict.fromkeys(view.file for view in views))
    if files and split_key(key)[0] not in files:
        raise Refused(
            N_("“{key}” does not name a file of this import."),
            N_("Write it as “{example}”."),
            code="imports.correction",
            key=key,
            example=file_key(files[0], split_key(key)[1]),
        )


def _list_allowed(key: str, views: Sequence[TableView]) -> list[str] | None:
    """Return the values that a correction may have; None where its importer alone can tell."""
    if views and views[0].table.answer == CONTINUES and key == views[0].table.table_key:
        return [IMPORT, SKIP]
    lists = [
        _list_values(view, correction.name, column)
        for view in views
        for correction, column in _find_columns(view.table, key)
    ]
    return None if not lists or None in lists else list(dict.fromkeys(value for one in lists for value in one or ()))


def _find_columns(table: Table, key: str) -> Iterator[tuple[Correction, int]]:
    """Yield the column of a table that a correction has changed."""
    for correction in table.sheet.corrections:
        column = correction.column
        if correction.key == key and column is not None and table.choice(correction.name, column) == correction.value:
            yield correction, column


def _list_values(view: TableView, name: str, column: int) -> list[str] | None:
    about = view.columns.get(column)
    if name == "meaning":
        is_understood = about is not None or (view.table.skipped and not view.meanings)
        return None if is_understood else [*(dict(view.meanings) or [STORE]), LEFT_OUT]
    if about is None:
        return None if view.table.skipped else []
    if name == "key":
        return [] if about.key is None else None
    if name == "unit" and about.unit is None:
        return None if about.type else []  # the answer may have made it a text
    choice = about.type if name == "type" else about.unit
    return list(dict.fromkeys((*dict(choice.options), choice.value))) if choice else []


def _unfit_error(key: str, value: str, allowed: Sequence[str]) -> Refused:
    return Refused(
        N_("“{value}” is not a possible answer to “{key}”."),
        N_("Answer with one of these: {allowed}.") if allowed else N_("This cannot be chosen for that column."),
        code="imports.correction",
        key=key,
        value=value,
        allowed=list(allowed),
    )


def list_lasting_corrections(views: Sequence[TableView], answers: Answers) -> dict[str, str]:
    """Return the corrections that hold for the next file, as further answers of the run that is applied."""
    if answers.get("new"):  # The tables that a new register was not made from stay out of it.
        views = [
            replace(view, table=replace(view.table, answer=SKIP)) if _has_rows_left_out(view) else view
            for view in views
        ]
    imported = {_identify(view.table) for view in views if not view.table.skipped}
    subjects = {f"{REMEMBERED}{key}": subject for key, subject in remember_subjects(views, answers).items()}
    return subjects | {
        f"{REMEMBERED}{key}{_name_units(view.table) if key.startswith('unit:') else ''}": value
        for view in views
        for key, value in remember_corrections([_forget_entries(view)]).items()
        if not key.startswith(PASSING_NAMES) and value not in PASSING_VALUES
        if value != SKIP or _identify(view.table) not in imported
    }


def _has_rows_left_out(view: TableView) -> bool:
    return view.table.skipped and Role.LEFT_OUT in view.table.roles.values()


def _recall(remembered: Answers, view: TableView) -> dict[str, str]:
    """Return the remembered corrections that a table does not contradict."""
    table = view.table
    units = _name_units(view.table)
    recalled = recall_corrections({key.removesuffix(units): value for key, value in remembered.items()}, [table])
    numbers = table.roles if Role.LEFT_OUT in recalled.values() else ()
    entries = {table.row_key(number) for number in numbers if _is_entry(view, number)}
    return {
        file_key(view.file, key): value
        for key, value in recalled.items()
        if not key.startswith("meaning:") or value in (*dict(view.meanings), LEFT_OUT)
        if value != Role.LEFT_OUT or key not in entries
    }


def _identify(table: Table) -> tuple[str, ...]:
    """Return all by which a table is found again in the next file."""
    return (table.sheet.name, *table.head.titles)


def _name_units(table: Table) -> str:
    """Return the ending of a remembered unit's key: it holds only while the sheet names the same units."""
    return f" beside {list(table.named_units)}"


def _is_entry(view: TableView, number: int) -> bool:
    return len(list(filled(view.table.sheet.rows[number - 1]))) >= min(len(view.columns), ENTRY_CELLS)


def _forget_entries(view: TableView) -> Table:
    """Return a table without the corrections that leave out whole entries: in the next file those may be right."""
    lasting = tuple(
        correction
        for correction in view.table.sheet.corrections
        if correction.value != Role.LEFT_OUT or not any(_is_entry(view, number) for number in correction.rows)
    )
    return replace(view.table, sheet=replace(view.table.sheet, corrections=lasting))


class AnswerMemory:
    """The questions of one run with their answers.

    `known` are those that were asked of its file before, and `taken` the answers that came from the last file.
    """

    def __init__(
        self, run: ImportRun, by: Actor, known: Sequence[Mapping[str, Any]] = (), taken: Answers | None = None
    ) -> None:
        self._run = run
        self._by = by
        self._known = {question["key"]: dict(question) for question in known}
        self._taken = dict(taken or {})
        self._before: dict[str, Answers] = {}  # by layout
        self._lasting: Answers = {}  # for any layout

    @property
    def known(self) -> list[SpokenQuestion]:
        """All questions that were asked of the file."""
        return list(self._known.values())

    @property
    def taken(self) -> dict[str, str]:
        """The answers that came from the last file and still hold."""
        return {key: value for key, value in self._taken.items() if self._run.answers.get(key) == value}

    def note_layout(self, layout: str) -> None:
        """Remember how the file looks. Corrections change that, but the next file comes without them."""
        if layout and not (self._run.layout and has_corrections(self._run.answers)):
            self._run.layout = layout

    def note_lasting(self, answers: Answers) -> None:
        """Remember answers that hold whatever the layout of the file is."""
        self._lasting = answers

    def has_more(self) -> bool:
        """Return whether earlier files have lasting answers that only a comparison with the database can ask for."""
        answered = {split_key(key)[1] for key in self._run.answers}
        if self._lasting.keys() - answered:
            return True
        earlier = self._find_earlier().items()
        return any(key.startswith(REMEMBERED) or (_lasts(key, value) and key not in answered) for key, value in earlier)

    def take_answers(self, questions: Iterable[SpokenQuestion]) -> bool:
        """Answer what was answered for the last file of this layout, where that lasts; return whether something was."""
        asked = {question["key"]: question for question in questions}
        self._known |= asked
        before = self._find_earlier()
        lasting = {own: value for own, value in before.items() if _lasts(own, value)} | dict(self._lasting)
        return self._take({key: lasting.get(split_key(key)[1], "") for key in asked})

    def take_corrections(self, views: Sequence[TableView]) -> bool:
        """Correct what was corrected in the last file of this layout; return whether something was."""
        before = self._find_earlier()
        remembered = {key.removeprefix(REMEMBERED): before[key] for key in before if key.startswith(REMEMBERED)}
        given = {key: value for key, value in self._run.answers.items() if key not in self._taken}
        # Meanings that only the remembered subject has are recalled once the table has been read as that subject.
        recalled = (_recall(remembered, view) | recall_subject(remembered, view, given) for view in views if remembered)
        return self._take({key: value for own in recalled for key, value in own.items()})

    def drop_corrections(self) -> None:
        """Take back the corrections that came from the last file, so that they are not taken over again."""
        dropped = (key for key in self.taken if corrects_reading(key))
        self._run.answers = {**self._run.answers, **dict.fromkeys(dropped, "")}

    def sort_questions(self, questions: Iterable[SpokenQuestion]) -> tuple[list[SpokenQuestion], list[SpokenQuestion]]:
        """Return the open questions, each with what is proposed, and those that were answered."""
        before = self._find_earlier()
        answers = self._run.answers
        taken = self.taken
        asked = [{**question, "proposed": _propose(question["key"], before)} for question in questions]
        still = {question["key"] for question in asked}
        answered = (question for key, question in self._known.items() if answers.get(key) and key not in still)
        return asked, [{**each, "answer": answers[each["key"]], "taken": each["key"] in taken} for each in answered]

    def _take(self, answers: Answers) -> bool:
        new = {key: value for key, value in answers.items() if value and key not in self._run.answers}
        self._run.answers = {**self._run.answers, **new}
        self._taken |= new
        return bool(new)

    def _find_earlier(self) -> Answers:
        """Return the same person's answers for the last file of this layout, by the keys of a single file."""
        layout = self._run.layout
        if layout and layout not in self._before:
            applied = ImportRun.objects.filter(kind=self._run.kind, layout=layout, state=ImportState.APPLIED)
            last = applied.filter(offered_by_id=self._by.person_id).exclude(answers={}).first()
            self._before[layout] = {split_key(key)[1]: text for key, text in last.answers.items()} if last else {}
        return self._before.get(layout, {})


def hash_unrecognised(views: Iterable[TableView]) -> str:
    """Return the layout of a file in which no table was found: that of the first rows with the most texts."""
    widest = []
    for view in views:
        rows = view.table.original.rows[:SOUGHT_ROWS]
        texts = ([cell for _column, cell in filled(row) if isinstance(cell, str)] for row in rows)
        longest: list[str] = max(texts, key=len, default=[])
        widest += longest
    return sha256("\n".join(widest).encode()).hexdigest() if widest else ""


def _lasts(key: str, value: str) -> bool:
    """Return whether an answer holds for the next file. Corrections are recalled by headings, not by their keys."""
    return not is_correction(key) and ((key, value) in LASTING_ANSWERS or key.startswith(LASTING_QUESTIONS))


def _propose(key: str, before: Answers) -> str:
    own = split_key(key)[1]
    return "" if is_correction(own) or own.startswith(DOUBT) else before.get(own, "")
