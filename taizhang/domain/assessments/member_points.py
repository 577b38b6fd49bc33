"""Decide what a member's points are: the score of the scheme for members, and without one the sum of the ledger.

Under a scheme, that sum is called activity points.
"""

from datetime import date

from django.db.models import Exists
from django.utils.translation import gettext

from taizhang.core.language import in_words
from taizhang.domain.assessments.models import SchemeVersion
from taizhang.domain.assessments.schemefile.leaves import MEMBERS
from taizhang.domain.assessments.schemes import find_member_version, load_scheme_file
from taizhang.kernel.period_kind import Kind
from taizhang.kernel.periods import Period

LEDGER_MEASURE = "points"


def find_scored_period(year: int, on: date) -> Period | None:
    """Find the period of a year that is nearest to a day, if a scheme scores members in it."""
    days = Period.of_year(year)
    day = max(days.first, min(on, days.last))
    version = find_member_version(day)
    period = Period.containing(day, Kind(version.period_kind)) if version else None
    return period if period and is_scored(period) else None


def select_any_scheme() -> Exists:
    """Select whether any scheme for members is published, so that a page without one needs no query to find out."""
    return Exists(SchemeVersion.objects.standing().filter(content__judges=MEMBERS))


def is_scored(period: Period) -> bool:
    """Check whether a scheme scores members in exactly this period."""
    version = find_member_version(period.first)
    return version is not None and version.period_kind == period.kind


def counts_activity_points(day: date) -> bool:
    """Check whether what a gathering of a day earns its members is part of their points."""
    period = find_scored_period(day.year, day)
    version = find_member_version(period.first) if period else None
    return version is None or LEDGER_MEASURE in load_scheme_file(version).scheme.measures


def explain_activity_points(period: Period) -> str:
    """Say how the sum of the ledger relates to a member's points; empty if no scheme is in force."""
    version = find_member_version(period.first)
    if version is None:
        return ""
    scheme = load_scheme_file(version).scheme
    if LEDGER_MEASURE in scheme.measures:
        sentence = gettext("A member's points follow “{scheme}”. Activity points are one part of them.")
    else:
        sentence = gettext("A member's points follow “{scheme}”. Activity points are only on record and are not added.")
    return sentence.format(scheme=in_words(scheme.name))
