"""Labels of a pack: attendance, quorum, evidence, points, and what may be held together."""

from collections.abc import Mapping, Sequence
from datetime import date

from django.utils.translation import gettext

from taizhang.core.language import active_language, in_words, localized
from taizhang.domain.duties.models import Pack
from taizhang.domain.duties.packfile.checklists import CheckItem
from taizhang.domain.duties.packfile.definitions import (
    ASKS,
    ATTENDEES,
    CATEGORIES,
    FACTS,
    GRADES,
    KINDS,
    LEVELS,
    METHODS,
    Evidence,
    InstitutionRule,
)
from taizhang.domain.duties.packfile.pack import PackFile
from taizhang.kernel.period_kind import Kind
from taizhang.kernel.periods import Period, Span, join_periods
from taizhang.kernel.points import Rule
from taizhang.kernel.rules.conditions import Condition
from taizhang.web.ui.formats import format_day

ANY_YEAR = 2018


def title(pack: Pack) -> str:
    """Return the title of a pack."""
    return localized(zh=pack.title_zh, en=pack.title_en)


def valid(span: Span) -> str:
    """Format the days a pack is in force."""
    last = format_day(span.last) if span.last.year < date.max.year else gettext("until the next")
    return f"{format_day(span.first)} – {last}"


def state(span: Span, on: date) -> tuple[str, str]:
    """Return whether it is in force on a day, as a label and kind of badge."""
    if span.first > on:
        return gettext("to come"), "note"
    return (gettext("in force"), "good") if on in span else (gettext("past"), "plain")


def attendees(rule: InstitutionRule) -> str:
    """Return who is expected."""
    return _coded(ATTENDEES, rule.attendance.who)


def asks(rule: InstitutionRule) -> str:
    """Return what a record asks about people."""
    return _coded(ASKS, rule.asks)


def grade(code: str) -> str:
    """Return how well a document's text is known."""
    return _coded(GRADES, code)


def method(item: CheckItem) -> str:
    """Return how a checklist item is inspected."""
    return _coded(METHODS, item.method)


def levels(codes: Sequence[str]) -> str:
    """List the levels of organisations that it applies to."""
    return gettext(", ").join(_coded(LEVELS, code) for code in codes)


def categories(codes: Sequence[str]) -> str:
    """List the categories that it applies to; all of them in one phrase."""
    if set(codes) == set(CATEGORIES):
        return gettext("all four categories")
    return gettext(", ").join(_coded(CATEGORIES, code) for code in codes)


def month(number: int) -> str:
    """Name a month of any year."""
    return join_periods([Period.containing(date(ANY_YEAR, number, 1), Kind.MONTH)], active_language(), ANY_YEAR)


def kind(code: str) -> str:
    """Name a kind of organisation."""
    return _coded(KINDS, code)


def condition(text: str) -> str:
    """Put a condition of a pack into words."""
    return in_words(Condition.parse(str(text), FACTS))


def quorum(rule: InstitutionRule) -> str:
    """Describe the share that must be present and agree; empty when none is set."""
    parts = []
    if rule.quorum is not None:
        word = (
            gettext("for a vote, present: %(share)s")
            if rule.attendance.quorum_for_votes_only
            else gettext("present: %(share)s")
        )
        parts.append(word % {"share": in_words(rule.quorum)})
    if rule.passing is not None:
        word = gettext("in favour: %(share)s of the voters who are expected to attend")
        parts.append(word % {"share": in_words(rule.passing)})
    if rule.attendance.ceiling is not None:
        fraction = rule.attendance.ceiling.name_fraction(active_language())
        parts.append(gettext("top grade for at most %(share)s") % {"share": fraction})
    return gettext("; ").join(parts)


def points(rule: Rule | None) -> str:
    """Describe the points of a rule and their cap; empty when there are none."""
    if rule is None:
        return ""
    text = gettext("%(n)s each time") % {"n": f"{rule.amount:+d}"}
    if rule.cap is not None:
        text += gettext(", at most %(n)s a year") % {"n": rule.cap}
    if rule.floor is not None:
        text += gettext(", at least %(n)s a year") % {"n": rule.floor}
    return f"{rule.name(active_language())} {text}"


def kept(evidence: Evidence) -> str:
    """Describe whether evidence is required, where it is stored, and for how long."""
    where = gettext("entered in the record") if evidence.in_record else gettext("a file")
    must = gettext("required") if evidence.required else gettext("optional")
    years = gettext("kept %(how_long)s") % {"how_long": gettext("%(n)s years") % {"n": evidence.keep_years}}
    return gettext("; ").join([must, where, gettext("kept permanently") if evidence.permanent else years])


def rhythms(rule: InstitutionRule) -> list[tuple[str, str]]:
    """List the general rhythm, and those of variants with their conditions."""
    found = [("", in_words(rule.rhythm))]
    return [*found, *((in_words(when), in_words(rhythm)) for when, rhythm in rule.variants)]


def proposed(rule: InstitutionRule) -> str:
    """List the parts that the pack proposes and no regulation requires."""
    part_names = {
        "weight": gettext("weight"),
        "points": gettext("points"),
        "rhythm": gettext("rhythm"),
        "variants": gettext("frequency at other levels"),
        "applies_if": gettext("who it applies to"),
    }
    return gettext(", ").join(part_names.get(part, part) for part in rule.proposed)


def together(rule: InstitutionRule, pack: PackFile) -> list[InstitutionRule]:
    """List the institutions that may be combined with it in one gathering, in pack order."""
    return [institution for institution in pack.institutions if institution.code in rule.combines_with]


def _coded(table: Mapping[str, tuple[object, str]], code: str) -> str:
    zh, en = table.get(code, (code, code))
    return localized(zh=str(zh), en=en)
