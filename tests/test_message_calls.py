"""Every message can be rendered: each place that fills one supplies its placeholders, in English and in Chinese."""

import re
from collections import defaultdict

import pytest
from babel.messages.pofile import read_po

from tests.message_calls import find_python_fillings, find_template_fillings
from tests.sources import PACKAGE, list_sources
from tests.update_messages import CATALOGUE, list_reused

pytestmark = pytest.mark.slow
HAS_MESSAGE = re.compile(r"(?:\bN?_|gettext\w*)\(|{% trans")
FEWEST_FILLINGS = 1000


def read_chinese() -> dict[str, list[str]]:
    """Read the translations of each English message, in whichever context."""
    chinese = defaultdict(list)
    with CATALOGUE.open("rb") as file:
        for entry in read_po(file):
            if entry.pluralizable:
                chinese[entry.id[0]] += entry.string
            else:
                chinese[entry.id].append(entry.string)
    return chinese


@pytest.mark.parametrize(("suffix", "find"), [(".py", find_python_fillings), (".html", find_template_fillings)])
def test_every_placeholder_of_a_message_gets_a_value(suffix, find):
    chinese = read_chinese()
    sources = {path.relative_to(PACKAGE): path.read_text("utf-8") for path in list_sources(PACKAGE, suffix)}
    fillings = [(path, filling) for path, text in sources.items() if HAS_MESSAGE.search(text) for filling in find(text)]
    faults = [
        f"{path}:{filling.line}: no value for {missing} in “{text}”"
        for path, filling in fillings
        for text in (filling.message, *chinese[filling.message])
        if (missing := filling._replace(message=text).list_missing())
    ]
    assert len(fillings) > FEWEST_FILLINGS
    assert not faults, "\n".join(faults)


@pytest.mark.parametrize(
    ("source", "missing"),
    [
        ('{{ _("Because %(why)s")|format(why=why) }}', ["why"]),
        ('{{ _("Because %(why)s", why=why) }}', []),
        ('{{ pgettext("duty", "Because %(why)s", reason=why) }}', ["why"]),
        ('{{ _("Because {why}").format(reason=why) }}', ["why"]),
        ('{% set note = _("{a}") if a else _("{b}") %}{{ note.format(a=a) }}', ["b"]),
        ('{{ _("Half is 50%") }}', ["%"]),
        ('{{ ngettext("%(num)s day", "%(num)s days", days) }}', []),
    ],
)
def test_a_missing_value_is_found_in_a_template(source, missing):
    assert [name for filling in find_template_fillings(source) for name in filling.list_missing()] == missing


@pytest.mark.parametrize(
    ("source", "missing"),
    [
        ('gettext("Because %(why)s") % {"reason": why}', ["why"]),
        ('gettext("On {day:%d}, {day.year}").format(day=day)', []),
        ('Refused(N_("It is {state}."), N_("Enter {code}."), code="a.b", state=state)', ["code"]),
        ('GONE = N_("{name} has left.")\ndef tell(): return gettext(GONE).format(person=person)', ["name"]),
        ('def tell():\n    text = N_("{a}") if a else N_("{b}")\n    return format_message(text, a=a)', ["b"]),
        ('gettext("Because {why}").format(**values)', []),
    ],
)
def test_a_missing_value_is_found_in_python(source, missing):
    assert [name for filling in find_python_fillings(source) for name in filling.list_missing()] == missing


def test_a_message_that_a_change_uses_in_a_new_place_is_listed_with_its_chinese():
    added = '_("Preview") pgettext("button", "Preview") _("Cancel") _("Not in the catalogue")'
    assert list_reused(added, removed='_("Cancel")') == ["Preview  →  公示", "Preview  →  预览"]
