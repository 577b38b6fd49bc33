"""Ask about remarks that sound as if they mattered: free text decides nothing by itself."""

import re
from collections import defaultdict
from collections.abc import Collection, Mapping

from django.utils.translation import gettext

from taizhang.core.import_questions import Question
from taizhang.domain.imports.cells import format_row_numbers
from taizhang.domain.imports.table_views import Options
from taizhang.kernel.tables.sheets import Table

AS_WRITTEN = "as-written"  # the answer that the remarks change nothing


def find_telling_rows(table: Table, columns: Collection[int], words: Collection[str]) -> dict[int, str]:
    """Return the entries whose free text in some columns has one of the words, each with the first that it has."""
    if not columns or not words:
        return {}
    pattern = re.compile("|".join(map(re.escape, sorted(words, key=len, reverse=True))))
    found = {}
    for entry in table.entries:
        row = table.sheet.rows[entry.number - 1]
        texts = (row[column] for column in columns if column < len(row) and isinstance(row[column], str))
        if match := pattern.search("\n".join(texts)):
            found[entry.number] = match[0]
    return found


def ask_about_telling_rows(key: str, found: Mapping[int, str], options: Options = ()) -> Question:
    """Ask what becomes of such rows. Only the words are quoted: the rest of a remark may be personal."""
    rows: defaultdict[str, list[int]] = defaultdict(list)
    for number, word in found.items():
        rows[word].append(number)
    place = gettext("“%(word)s” in row %(rows)s")
    places = "; ".join(place % {"word": word, "rows": format_row_numbers(numbers)} for word, numbers in rows.items())
    text = gettext("Some remarks may matter: %(places)s. What should happen to these rows?") % {"places": places}
    as_written = (AS_WRITTEN, gettext("Import them; the remarks change nothing"))
    return Question(key, text, len(found), (*options, as_written))
