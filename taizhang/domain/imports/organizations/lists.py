"""Read a district's uploaded files, recognising what each table lists.

That is the table's subject: divisions, organisations, members (a roster) or posts. `read_district_kind` is the entry.
It finds the tables of each file, parses the lists, and then parses the rosters. The result is one `DistrictFiles`.

If one of several files cannot be read, it is set aside, and the user is asked whether to skip it.

`subjects.py` recognises the subjects. A label says where a table is, as in "members.xlsx · Sheet2", and omits the parts
that are not needed. If there are several files, a question's key has a prefix (`file_key`): the file's name or, for a
roster's own questions, its label. `answers_of` selects the answers with one prefix, and removes it.
"""

from collections import Counter
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, field, replace
from datetime import date
from hashlib import sha256
from pathlib import Path, PurePath
from typing import Any, NamedTuple

from django.utils.translation import gettext

from taizhang.core.import_questions import Answers, Fault, Question, answers_of, file_key
from taizhang.domain.imports.cells import CellParser, describe_reading
from taizhang.domain.imports.checks.questions import ask_about_tables
from taizhang.domain.imports.files.sheets import load_sheets, open_files
from taizhang.domain.imports.organizations.divisions import DivisionList, read_division_tables
from taizhang.domain.imports.organizations.listed import OrganizationList, read_list
from taizhang.domain.imports.organizations.post_columns import (
    ask_about_post_columns,
    ask_about_term_columns,
    leave_out_ended_terms,
)
from taizhang.domain.imports.organizations.subjects import (
    ask_about_secretaries,
    find_subject_tables,
    has_subject_answer,
    list_subjects,
    lists_secretaries,
    recognise_tables,
)
from taizhang.domain.imports.organizations.words import interpret_words
from taizhang.domain.imports.rosters.roster import Roster, read_members
from taizhang.kernel.errors import N_, Refused
from taizhang.kernel.tables.cells import Sheet
from taizhang.kernel.tables.corrections import SKIP, make_key
from taizhang.kernel.tables.sheets import Table

SKIP_FILE = "skip-file"  # The key of the question about a file that has no readable sheets.


class SetAside(NamedTuple):
    """The reason why one of several uploaded files cannot be read, and the key of the answer that skips it."""

    refusal: Refused
    key: str


@dataclass(frozen=True, slots=True)
class ReadFile:
    """A file with the tables that were recognised in it, each with its subject."""

    name: str  # Empty if only one file was uploaded.
    sheets: Sequence[Sheet]
    tables: Sequence[tuple[str, Table]]

    @property
    def skip_key(self) -> str:
        """The key of the answer with which the user can skip part or all of this file.

        It skips the sheet that holds the file's last table, or the whole file if it has no tables.
        """
        return make_key("table", self.tables[-1][1].sheet) if self.tables else SKIP_FILE

    def of(self, subject: str) -> list[Table]:
        """Return this file's tables that list `subject`, such as "member" or "post"."""
        return [table for about, table in self.tables if about == subject]

    def label(self, tables: Sequence[Table]) -> str:
        """Return a label that tells the user where `tables` are.

        It has the file's name if several files were uploaded, and the sheet's name if the file has several sheets.
        """
        named = {table.sheet.name for table in tables}
        # The sheet is named only if all `tables` are on one sheet, and the file has tables on others too.
        sheet = min(named) if len(named) == 1 < len({table.sheet.name for _subject, table in self.tables}) else ""
        return " · ".join(filter(None, (self.name, sheet)))


@dataclass(slots=True)
class DistrictFiles:
    """The parsed contents of all files of one import, in the order of storing: organisations, members, posts."""

    files: list[ReadFile] = field(default_factory=list)
    divisions: list[tuple[str, DivisionList]] = field(default_factory=list)
    organizations: list[OrganizationList] = field(default_factory=list)
    rosters: list[tuple[str, Roster]] = field(default_factory=list)
    posts: list[OrganizationList] = field(default_factory=list)
    summary: tuple[str, ...] = ()  # Sentences that say what the files would change.
    answers: Answers = field(default_factory=dict)
    unlisted: list[OrganizationList] = field(default_factory=list)  # The organisations that only a list of posts names.
    # Questions about lists of posts, and about all rosters together.
    asked: list[Question] = field(default_factory=list)
    about: str = ""  # The subject of all tables, if the kind of import fixes it.
    # The files that cannot be read, by name. Used only if several were uploaded.
    unreadable: dict[str, SetAside] = field(default_factory=dict)

    def prefix(self, label: str) -> str:
        """Return the prefix for the keys of questions about the roster `label`.

        It is the label itself if the import has several rosters, and otherwise "".
        """
        return label if len(self.rosters) > 1 else ""

    @property
    def own(self) -> list[tuple[str, DivisionList | Roster]]:
        """The parsed lists of divisions and rosters, each with a label that names its file and sheet.

        Unlike the lists of organisations and posts, each of these two kinds has a dedicated parser.
        """
        return [*self.divisions, *self.rosters]

    @property
    def rows(self) -> list[Any]:
        """The rows of all tables."""
        lists = [row for item in (*self.organizations, *self.posts) for row in item.rows]
        return [*lists, *(row for _label, contents in self.own for row in contents.rows)]

    @property
    def faults(self) -> list[Fault]:
        """The faults of all tables, each labelled with its file and sheet if there are several."""
        lists = (*self.organizations, *self.unlisted, *self.posts)
        faults = [fault for item in lists for fault in item.faults]
        for label, contents in self.own:
            faults += [replace(item, sheet=" · ".join(filter(None, (label, item.sheet)))) for item in contents.faults]
        return faults

    @property
    def questions(self) -> list[Question]:
        """The questions to the user about all uploaded files, each labelled with the file that it concerns."""
        # Each item holds the prefix for the key, the name to show as the question's file, and the question.
        asked = [
            (name, name, _ask_about_file(aside))
            for name, aside in self.unreadable.items()
            if self.answers.get(file_key(name, aside.key)) != SKIP
        ]
        for file in self.files:
            for subject, table in file.tables:
                asked += [(file.name, file.name, question) for question in ask_about_tables([table], subject)]
        for listing in (*self.organizations, *self.posts):
            asked += [(listing.prefix, listing.label, question) for question in listing.questions.values()]
        for label, roster in self.rosters:
            asked += [(self.prefix(label), label, question) for question in roster.questions]
        keyed = (replace(question, key=file_key(prefix, question.key), file=file) for prefix, file, question in asked)
        return [*self.asked, *{question.key: question for question in keyed}.values()]

    @property
    def notes(self) -> tuple[str, ...]:
        """The notes for the preview.

        They give the summary, the unreadable files, how each file was read, and the rosters' remarks.
        """
        read = (note for file in self.files for note in _describe_file(file))
        concluded = (remark for _label, roster in self.rosters for remark in roster.remarks)
        unread = (gettext("%(file)s is not imported.") % {"file": name} for name in self.unreadable)
        return tuple(dict.fromkeys((*self.summary, *unread, *read, *concluded)))

    @property
    def restated(self) -> list[str]:
        """The notes on imported rosters that only repeat what the preview's results already show."""
        return [remark for _label, roster in self.rosters for remark in roster.restated]

    @property
    def layout(self) -> str:
        """A hash of the headings of all tables, which identifies uploads with the same layout."""
        titles = sorted("\n".join(table.head.titles) for file in self.files for _subject, table in file.tables)
        return sha256("\n\n".join(titles).encode()).hexdigest()


def read_district_kind(about: str, path: Path, today: date, fictional: bool, answers: Answers) -> DistrictFiles:
    """Parse a stored upload into `DistrictFiles`, refusing it if none of its files can be read.

    `about` says what a single uploaded file lists, such as "post". If it is "", the upload may have several files, and
    each table is recognised by its headings.
    """
    files = DistrictFiles(answers=answers, about=about)
    reader = CellParser(today, fictional, answers)
    with open_files(path, packed=not about) as opened:
        for name, file_path in opened:
            # The two blocks differ in the key of the answer that skips the file, which names a sheet once one is known.
            with _setting_aside(files, name, SKIP_FILE):
                file = _recognise_file(name, file_path, answers, about)
                with _setting_aside(files, name, file.skip_key):
                    _read_lists(files, file, reader)
    _read_rosters(files, reader)
    if not files.files:
        refusals = {name: aside.refusal for name, aside in files.unreadable.items()}
        messages = " ".join(f"{name}: {refusal.sentence(gettext)}" for name, refusal in refusals.items())
        code = next(iter(refusals.values())).code
        raise Refused(N_("None of the files can be read. {messages}"), code=code, messages=messages)
    return files


@contextmanager
def _setting_aside(files: DistrictFiles, name: str, key: str) -> Iterator[None]:
    """Catch a refusal of the file `name` and mark that file as unreadable, so that the other files can be imported.

    The refusal is raised again if the file is the only one, or if it is about an invalid correction.
    """
    try:
        yield
    except Refused as refusal:
        if not name or refusal.code == "imports.correction":
            raise
        files.unreadable[name] = SetAside(refusal, key)
        # Remove whatever was read from the file before the refusal.
        files.files = [file for file in files.files if file.name != name]
        files.divisions = [pair for pair in files.divisions if pair[0].partition(" · ")[0] != name]
        files.organizations = [listing for listing in files.organizations if listing.prefix != name]
        files.posts = [listing for listing in files.posts if listing.prefix != name]


def _recognise_file(name: str, path: Path, answers: Answers, about: str) -> ReadFile:
    """Load a file's sheets and find its tables.

    `about` says what the tables list. Without it, their headings decide.
    """
    sheets = load_sheets(path, answers, name)
    if about:
        return ReadFile(name, sheets, [(about, table) for table in find_subject_tables(sheets, about)])
    return ReadFile(name, sheets, recognise_tables(sheets, answers_of(name, answers)))


def _read_lists(files: DistrictFiles, file: ReadFile, reader: CellParser) -> None:
    """Parse the tables of divisions, organisations and posts in `file`, and add them to `files`."""
    if official := file.of("division"):
        files.divisions.append((file.label(official), read_division_tables(official, file.sheets, reader.today)))
    file_reader = replace(reader, answers={**reader.answers, **answers_of(file.name, reader.answers)})
    for subject, table in file.tables:
        if subject in ("organization", "post"):
            listing = read_list(subject, table, file.label([table]), file_reader, PurePath(file.name).stem)
            listing.prefix = file.name
            if subject == "post":
                _interpret_posts(listing, files, reader.today)
            else:
                interpret_words(listing, lists_secretaries=False)
            (files.organizations if subject == "organization" else files.posts).append(listing)
    files.files.append(file)


def _interpret_posts(listing: OrganizationList, files: DistrictFiles, today: date) -> None:
    """Set the post of each row of a list of posts, unless it must first be asked what the table or a column holds."""
    answers = answers_of(listing.prefix, files.answers)
    ask_about_post_columns(listing)
    if listing.questions:
        return
    # A list that was only guessed to hold posts may be a roster.
    if not files.about and (question := ask_about_secretaries(listing, answers)):
        listing.ask(question, listing.rows)
        return
    is_chosen = bool(files.about) or has_subject_answer(listing.table, answers)
    interpret_words(listing, lists_secretaries=lists_secretaries(listing, is_chosen=is_chosen))
    ask_about_term_columns(listing, today)
    leave_out_ended_terms(listing, today)


def _read_rosters(files: DistrictFiles, reader: CellParser) -> None:
    """Parse the rosters in all uploaded files, and add them to `files`.

    A user's answer applies to the file that its key names. An answer that names no file applies if only one file raises
    that question.
    """
    labelled = [(file.label(tables), file) for file in files.files if (tables := file.of("member"))]
    plain = answers_of("", files.answers)
    read = []
    for label, file in labelled:
        answers = {**(plain if len(labelled) == 1 else {}), **answers_of(label, files.answers)}
        with _setting_aside(files, file.name, file.skip_key):
            read.append((label, file, _read_roster(file, replace(reader, answers=answers))))
    if len(read) < len(labelled):  # With fewer files, an answer that names no file may now apply.
        _read_rosters(files, reader)
        return
    # Only now is it known which roster asks which question. A roster that gains an answer is read again.
    asked = Counter(question.key for _label, _file, roster in read for question in roster.questions)
    for label, file, roster in read:
        keys = (question.key for question in roster.questions)
        answers = {key: plain[key] for key in keys if key in plain and asked[key] == 1}
        again = _read_roster(file, replace(reader, answers={**roster.answers, **answers})) if answers else roster
        files.rosters.append((label, again))


def _read_roster(file: ReadFile, reader: CellParser) -> Roster:
    return read_members(file.of("member"), file.sheets, reader, PurePath(file.name).stem)


def _ask_about_file(aside: SetAside) -> Question:
    option = (SKIP, gettext("Import the other files without it"))
    return Question(aside.key, aside.refusal.sentence(gettext), 0, (option,))


def _describe_file(file: ReadFile) -> Iterator[str]:
    """Yield notes about what a file was recognised as, and which parts of it were left out."""
    if not file.tables:
        return
    subjects = dict.fromkeys(list_subjects()[subject] for subject, _table in file.tables)
    if file.name:
        yield gettext("%(file)s is read as %(subject)s.") % {"file": file.name, "subject": "、".join(subjects)}
    for note in describe_reading([table for _subject, table in file.tables], file.sheets):
        yield f"{file.name}: {note}" if file.name else note
