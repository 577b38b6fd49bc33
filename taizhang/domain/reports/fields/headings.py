"""Read the fields that head every document: its period, its office and its issuer."""

from taizhang.domain.reports.fields.scope import DOCUMENT_LANGUAGE, DocumentSubject, FieldValues, Scope
from taizhang.domain.reports.letterheads import find_letterhead
from taizhang.domain.reports.typesetting.document import format_day
from taizhang.kernel.period_kind import PeriodKind
from taizhang.kernel.periods import Period
from taizhang.kernel.text.numerals import chinese_number


def read_period(scope: Scope) -> FieldValues:
    """Return the placeholders for the period's name and days. A past period's printout is dated its last day."""
    period = scope.period
    known_on = scope.tree_on if scope.of in (DocumentSubject.ORGANIZATION, DocumentSubject.MEMBER) else scope.on
    return {
        "name": _name_period(period),
        "first": format_day(period.first),
        "last": format_day(period.last),
        "next": _name_period(period.next),
        "until": format_day(scope.tree_on),
        "known": format_day(known_on),
    }


def _name_period(period: Period) -> str:
    """Name a period; official documents number quarters in words."""
    if period.kind is PeriodKind.QUARTER:
        return f"{period.year}年第{chinese_number(period.number)}季度"
    return period.words(DOCUMENT_LANGUAGE)


def read_office(scope: Scope) -> FieldValues:
    """Return the placeholders for the office's full and short names."""
    return {"name": scope.place.name, "short": scope.place.short_name}


def read_issuer(scope: Scope) -> FieldValues:
    """Read the formal name with which the office signs on the day of writing."""
    return {"name": find_letterhead(scope.place.organization_id, scope.written_on or scope.on).name}
