"""Ask what the outline of a table leaves open; each answer is a correction, as a click on the page is."""

from collections.abc import Iterable, Iterator

from django.utils.translation import gettext

from taizhang.core.import_questions import Question
from taizhang.domain.orgs.details import list_headings
from taizhang.kernel.tables.corrections import LEFT_OUT, Role, name_column
from taizhang.kernel.tables.sheets import Table

MOST_DOUBTS = 20  # rows of a table that are asked about at a time


def ask_about_tables(tables: Iterable[Table], subject: str) -> Iterator[Question]:
    """Yield the questions about columns that contradict each other, and about rows that may be no entries."""
    titles = {item.key: item.title for item in list_headings(subject)}
    for table in tables:
        for key in titles.keys() & table.rivals.keys():
            first, *others = table.rivals[key]
            yield from (_ask_about_rival(table, first, other, key, titles[key]) for other in others)
        options = ((Role.DATA.value, gettext("Yes, import it")), (Role.LEFT_OUT.value, gettext("No, leave it out")))
        for number in table.doubtful[:MOST_DOUBTS]:
            text = gettext("Is row %(row)s an entry of this list?") % {"row": number}
            yield Question(table.row_key(number), text, 1, options)


def _ask_about_rival(table: Table, first: int, other: int, key: str, title: str) -> Question:
    names = {column: f"{name_column(column)} {table.head.titles[column]}" for column in (first, other)}
    text = gettext("The columns “%(first)s” and “%(second)s” both look like %(item)s, but differ. Which one counts?")
    text %= {"first": names[first], "second": names[other], "item": title}
    options = ((LEFT_OUT, names[first]), (key, names[other]))
    return Question(table.answer_key("meaning", other), text, len(table.entries), options)
