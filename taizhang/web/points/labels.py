"""How points speak: the kind of a rule, its caps, and what an entry follows from."""

from typing import Any

from django.utils.translation import gettext
from django.utils.translation import gettext_lazy as _
from django_stubs_ext import StrPromise

from taizhang.core.language import active_language
from taizhang.domain.inspections.findings.actions.escalation import SOURCE_KIND as FINDING
from taizhang.domain.points.models import PointEntry
from taizhang.domain.points.rules import ACTIVITY_SOURCE as RECORD
from taizhang.domain.points.rules import FULL_SHARE
from taizhang.domain.points.rules import MANUAL_SOURCE as BY_HAND
from taizhang.kernel.points import Book, Kind, Part, Rule

KINDS: dict[str, StrPromise] = {
    Kind.BASE: _("base"),
    Kind.AWARD: _("award"),
    Kind.BONUS: _("bonus"),
    Kind.DEDUCTION: _("deduction"),
    Kind.VETO: _("veto"),
}


PAGES = {RECORD: "/records/{}/", FINDING: "/findings/{}/", BY_HAND: ""}  # of all others it is a duty


def rule_name(book: Book, code: str) -> str:
    """Return the name of a rule; its code if the book of the year lacks it."""
    return next((rule.name(active_language()) for rule in book.rules if rule.code == code), code)


def bounds(rule: Rule) -> str:
    """Describe the cap and floor of an item; empty when it has none."""
    parts = []
    if rule.cap is not None:
        parts.append(gettext("at most %(n)s a year") % {"n": rule.cap})
    if rule.floor is not None:
        parts.append(gettext("at least %(n)s a year") % {"n": rule.floor})
    return gettext(", ").join(parts)


def moved(part: Part) -> str:
    """Describe what a cap or floor took or gave; empty when everything counts."""
    if part.raw == part.counted:
        return ""
    word = gettext("%(n)s above the maximum") if part.raw > part.counted else gettext("%(n)s below the minimum")
    return word % {"n": abs(part.raw - part.counted)}


def source_url(entry: PointEntry) -> str:
    """Return the page of an entry's source; empty for what an office entered."""
    return PAGES.get(entry.source_kind, "/duties/{}/").format(entry.source_id)


def standing(entry: Any) -> str:
    """Return whether an entry is valid, was reversed, or is itself a reversal."""
    if entry.reverses_id is not None:
        return gettext("reversal")
    if entry.reversed_because is not None:
        return gettext("reversed")
    return gettext("stands") if entry.share == FULL_SHARE else describe_share(entry.share)


def describe_share(share: int) -> str:
    """Say why an entry has fewer points than its rule gives."""
    return gettext("Late, so %(share)s counts, rounded down") % {"share": f"{share}%"}
