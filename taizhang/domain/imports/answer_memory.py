"""Remember what the user said that a table lists, for the next file with the same headings."""

from collections import defaultdict
from collections.abc import Sequence
from hashlib import sha256

from taizhang.core.import_questions import Answers, answers_of
from taizhang.domain.imports.table_views import TableView
from taizhang.kernel.tables.cells import filled, shown_text
from taizhang.kernel.tables.memory import HASH_LENGTH

SUBJECT = "subject:"


def remember_subjects(views: Sequence[TableView], answers: Answers) -> dict[str, str]:
    """Return the chosen subjects under keys that hold no text of the file, and that fit no table of another subject."""
    subjects = defaultdict[str, set[str]](set)
    chosen = {}
    for view, subject in ((view, view.subject.value) for view in views if view.subject):
        for key in _name_table(view):
            subjects[key].add(subject)
            if subject in _list_answers(view, answers).values():
                chosen[key] = subject
    return {key: subject for key, subject in chosen.items() if len(subjects[key]) == 1}


def recall_subject(remembered: Answers, view: TableView, given: Answers) -> dict[str, str]:
    """Return the remembered subject of a table as an answer, unless the user has `given` one for its file."""
    subject = next(filter(None, map(remembered.get, _name_table(view))), "")
    return {view.subject_key: subject} if subject and not _list_answers(view, given) else {}


def _list_answers(view: TableView, answers: Answers) -> dict[str, str]:
    return {key: value for key, value in answers_of(view.file, answers).items() if key.startswith(SUBJECT)}


def _name_table(view: TableView) -> list[str]:
    """Name a table by its first row of headings, which every subject reads alike: with its sheet, and without."""
    table = view.table
    rows = table.original.rows[table.head.first : table.head.first + 1]
    headings = [shown_text(cell) for row in rows for _column, cell in filled(row)]
    names = (repr((sheet, headings)) for sheet in (table.sheet.name, ""))
    return [SUBJECT + sha256(name.encode()).hexdigest()[:HASH_LENGTH] for name in names]
