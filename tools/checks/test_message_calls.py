"""Every message can be rendered: each place that fills one supplies its placeholders, in English and in Chinese."""

import re
from collections import defaultdict

import pytest

from taizhang.domain.notices.wording import RULES
from tests.support.sources import PACKAGE, list_sources
from tools.checks.catalogue import read_catalogue
from tools.checks.message_calls import (
    BRACES,
    find_notice_values,
    find_python_fillings,
    find_template_fillings,
    list_placeholders,
)
from tools.generate.update_messages import list_reused

HAS_MESSAGE = re.compile(r"(?:\bN?_|gettext\w*)\(|{% trans")
FEWEST_FILLINGS = 1000
# A digest is stored directly, the kinds about reports are looked up in a table, and nothing sends those about visits.
# The notices of registers have their own text, and are sent when their action ends.
UNTRACED_NOTICES = {
    "ENTRY_CONFIRMED",
    "ENTRY_CORRECTED",
    "ENTRY_RECORDED",
    "ENTRY_REMOVED",
    "STEP_REOPENED",
    "STEP_REVOKED",
    "STEP_UNDONE",
    "DIGEST",
    "ENTRY_DAYS",  # Only earlier versions sent it.
    "REPORT_TO_CHECK",
    "REPORT_TO_SIGN",
    "REPORT_TO_ISSUE",
    "VISIT_PLANNED",
    "VISIT_CANCELLED",
}


def read_chinese() -> dict[str, list[str]]:
    """Read the translations of each English message, in whichever context."""
    chinese = defaultdict(list)
    for entry in read_catalogue():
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
        ('{{ _("Because {why}", why=why) }}', ["why"]),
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
        ('gettext("Because %(why)s").format(why=why)', ["why"]),
        ('gettext("Because {why}") % {"why": why}', ["why"]),
        ('Doubt(N_("{name} is {age}."), code="a.b", name=name)', ["age"]),
        ('refuse_unless(is_open, N_("It is closed."), N_("Ask {name}."), code="a.b")', ["name"]),
        ('cursor.problem(N_("{key} is missing."), N_("Add it."), code="a", name=key)', ["key"]),
    ],
)
def test_a_missing_value_is_found_in_python(source, missing):
    assert [name for filling in find_python_fillings(source) for name in filling.list_missing()] == missing


def test_every_placeholder_of_a_notice_gets_a_value():
    faulty = "def waive(): tell(Kind.WAIVED)\ndef tell(kind): notify(kind=kind, values={'reason': reason})"
    texts = (path.read_text("utf-8") for path in list_sources(PACKAGE, ".py"))
    needed = {kind.name: list_placeholders(rule.sentence, BRACES) for kind, rule in RULES.items()}
    sent = list(find_notice_values([faulty, *(text for text in texts if "notify" in text)]))
    faults = [(function, kind, name) for function, kind, names in sent for name in needed.get(kind, set()) - names]
    assert faults == [("waive", "WAIVED", "because")]
    assert needed.keys() - {kind for _function, kind, _names in sent} == UNTRACED_NOTICES


def test_a_message_that_a_change_uses_in_a_new_place_is_listed_with_its_chinese():
    added = '_("Preview") pgettext("button", "Preview") _("Cancel") _("Not in the catalogue")'
    assert list_reused(added, removed='_("Cancel")') == ["Preview  →  公示", "Preview  →  预览"]
