"""Write the reference of indicators from the catalogue of an empty installation. `./dev fix` runs this."""

from collections import defaultdict
from collections.abc import Iterable, Iterator
from datetime import date
from pathlib import Path
from textwrap import fill
from typing import Any

from babel.messages.pofile import read_po
from django.db import connection
from django.utils import translation

from taizhang.config import catalogues
from taizhang.config.postgres import schema
from taizhang.config.postgres.server import SERVING_ROLE, PostgresServer
from tools.generate.update_messages import CATALOGUE
from tools.generate.update_schema import use_temporary_folder

REFERENCE = Path(__file__).resolve().parents[2] / "docs" / "using" / "indicator-reference.md"
DAY = date(2018, 5, 31)
PERSONAL_DETAILS = ("joined", "born", "post", "age", "schooling", "minority", "occupation", "sex", "lost", "floating")
INTRODUCTION = f"""# Reference of indicators

This page is for readers who look up what an indicator counts, or its code. `./dev fix` generates it from the catalogue.
[Statistics](statistics.md) explains the page, and [Indicators for programs](../integrating/indicators.md) the codes.

Each register adds indicators of its own, and rule packs and schemes add conditions. `/indicators/catalogue/` and
`taizhang count --list` show those of your installation too.

*Details* narrow an indicator or break it down. One without listed [conditions](#conditions) takes them from your own
data, or from its code, as `due:2018-06-01..` does. The *personal details* are
{", ".join(f"`{code}`" for code in PERSONAL_DETAILS)}.
"""


def main() -> None:
    catalogues.compile_stale()
    with use_temporary_folder() as folder:
        server = PostgresServer(folder, durable=False)
        server.enter()
        try:
            schema.migrate(SERVING_ROLE, verbosity=0)
            REFERENCE.write_text(write_reference(), "utf-8")
        finally:
            connection.close()
            server.leave()
    with CATALOGUE.open("rb") as file:
        untranslated = [message for message in read_po(file) if message.id and not message.string]
    if untranslated:
        print(f"Messages without Chinese: {len(untranslated)}. Write it in {CATALOGUE.name}, and run ./dev fix again.")


def write_reference() -> str:
    from taizhang.domain.indicators.catalogue import Catalogue  # It needs Django to be set up.

    subjects = list(Catalogue(DAY))
    chapters = defaultdict(list)
    for subject in subjects:
        chapters[in_both_languages(subject.label)].append(subject)
    lines = [INTRODUCTION]
    for title, parts in chapters.items():
        lines += [f"## {title}\n", *describe_chapter(parts)]
    return "\n".join([*lines, *describe_conditions(subjects), ""])


def describe_chapter(subjects: Iterable[Any]) -> Iterator[str]:
    """Yield one table for all subjects of a chapter that are counted, permitted and broken down alike."""
    tables = defaultdict(list)
    for subject in subjects:
        tables[describe_subject(subject)] += subject.indicators
    for description, indicators in tables.items():
        yield fill(description, 120)
        yield "\n| Code | Name and unit | Definition |\n|---|---|---|"
        for indicator in indicators:
            definition = in_both_languages(indicator.definition, "<br>")
            yield write_row(f"`{indicator.code}`", name_indicator(indicator), definition)
        yield ""


def describe_subject(subject: Any) -> str:
    rows = f", and their rows `{subject.row_permission.value}`" if subject.row_permission else ""
    time = "on a day" if subject.is_stock else "for a period"
    return f"These are counted {time}, and need `{subject.permission.value}`{rows}.{list_details(subject)}"


def list_details(subject: Any) -> str:
    codes = [dimension.code for dimension in subject.dimensions]
    is_personal = set(PERSONAL_DETAILS) <= set(codes)
    names = [f"`{code}`" for code in codes if not (is_personal and code in PERSONAL_DETAILS)]
    if is_personal:
        names.append("the personal details")
    return f" Details: {', '.join(names)}." if names else ""


def name_indicator(indicator: Any) -> str:
    unit = "%" if indicator.unit.is_rate else indicator.unit.word
    with translation.override("en"):
        english = f"{indicator.label} ({unit})"
    with translation.override("zh-hans"):
        return f"{english}<br>{indicator.label}（{unit}）"


def describe_conditions(subjects: Iterable[Any]) -> Iterator[str]:
    details = defaultdict(dict)
    for dimension in (dimension for subject in subjects for dimension in subject.dimensions):
        details[dimension.code, in_both_languages(dimension.label, "<br>")] |= dimension.conditions
    yield "## Conditions\n\n| Detail | Name | Conditions |\n|---|---|---|"
    for (code, name), conditions in details.items():
        listed = (f"`{key}` {in_both_languages(condition.label)}" for key, condition in conditions.items())
        yield write_row(f"`{code}`", name, "<br>".join(listed))


def in_both_languages(text: Any, separator: str = " · ") -> str:
    texts = []
    for language in ("en", "zh-hans"):
        with translation.override(language):
            texts.append(str(text))
    return separator.join(dict.fromkeys(texts))


def write_row(*cells: str) -> str:
    return "| " + " | ".join(cell.replace("|", "\\|") for cell in cells) + " |"


if __name__ == "__main__":
    main()
