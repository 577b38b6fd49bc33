"""Add up the hours of many members without loading a history for each.

What they owe is kept until the roster changes, and the database sums up their lessons.
"""

from collections import Counter, defaultdict
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from decimal import Decimal
from fractions import Fraction
from functools import cache, partial

from django.db.models import JSONField, Subquery, TextField
from django.db.models.functions import Cast

from taizhang.core.cache import cached, cached_as, watch_tables
from taizhang.core.models import AuditEntry
from taizhang.domain.orgs.models import Membership, Organization
from taizhang.domain.records.attendance import ROSTER_TABLES
from taizhang.domain.registers.models import Entry
from taizhang.kernel.trees import above
from taizhang.modules.learning.calculation import (
    Days,
    History,
    Norm,
    Outcome,
    Progress,
    calculate_progress,
    round_hours,
)
from taizhang.modules.learning.hours import (
    HoursRule,
    People,
    find_hours_rule,
    load_spans,
    select_lessons,
)
from taizhang.modules.learning.models import HomeLesson, Session, SessionAttendance

Owed = dict[str, int]  # hundredths of an hour by person, 0 where the rule does not apply; plain types load fastest
TABLES = watch_tables(
    *ROSTER_TABLES, *(model._meta.db_table for model in (Entry, Session, SessionAttendance, HomeLesson))
)
# range_agg joins lessons that overlap. With sorted rows, PostgreSQL holds the lessons of only one person at a time.
MINUTES = """(
SELECT json_object_agg(person, minutes) FROM (
    SELECT person, (
        SELECT extract(epoch FROM sum(upper(span) - lower(span)))::int / 60
        FROM unnest(range_agg(tsrange(starts, ends))) span
    ) FROM (%(subquery)s ORDER BY 1) lessons (person, starts, ends) GROUP BY person
) sums (person, minutes)
)::text"""


@dataclass(frozen=True, slots=True)
class Totals:
    """How many members stand where, and their hours together."""

    met: int = 0
    open: int = 0
    not_applicable: int = 0
    exact_hours: Fraction = Fraction(0)  # of those to whom the rule applies

    @classmethod
    def of(cls, progresses: Collection[Progress]) -> "Totals":
        """Add up members."""
        counts = Counter(progress.outcome for progress in progresses)
        hours = sum((progress.exact_hours for progress in progresses if progress.requirement), Fraction(0))
        return cls(counts[Outcome.MET], counts[Outcome.OPEN], counts[Outcome.NOT_APPLICABLE], hours)

    def __add__(self, other: "Totals") -> "Totals":
        return Totals(*(getattr(self, name) + getattr(other, name) for name in self.__match_args__))

    @property
    def hours(self) -> Decimal:
        """Their hours as they are shown."""
        return round_hours(self.exact_hours)

    @property
    def expected(self) -> int:
        """The members to whom the rule applies."""
        return self.met + self.open

    @property
    def average(self) -> Decimal | None:
        """The hours of such a member."""
        return Decimal(round(10 * self.exact_hours / self.expected)).scaleb(-1) if self.expected else None


def count_by_branch(path: str, on: date, known_on: date | None = None) -> dict[str, Totals]:
    """Add up the members of each branch at or below a path, by the branch's path."""
    rule = find_hours_rule(on)
    if rule is None:
        return {}
    key = ("hours", path, on, known_on, rule.norm, rule.codes)
    return cached_as(key, partial(_count_by_branch, path, rule, on, known_on), TABLES, find_records_version())


def check_hours(path: str, on: date, known_on: date | None = None) -> dict[str, bool]:
    """Check for each member at or below a path who owes hours whether they have reached them."""
    rule = find_hours_rule(on)
    if rule is None:
        return {}
    minutes = _sum_minutes(path, rule, on, known_on)
    return {
        key: _has_reached(minutes.get(key, 0), required, rule.norm)
        for owed in _load_owed(path, rule.norm, on).values()
        for key, required in owed.items()
        if required
    }


def find_records_version() -> str:
    """Return the hash of the last audit entry that may have changed a standing record; their tables are not tracked."""
    entries = AuditEntry.objects.filter(verb__startswith="records.").exclude(verb="records.approve")
    return entries.values_list("hash", flat=True).last() or ""


def _count_by_branch(path: str, rule: HoursRule, on: date, known_on: date | None) -> dict[str, Totals]:
    minutes = _sum_minutes(path, rule, on, known_on)
    return {branch: _add_up(owed, minutes, rule.norm) for branch, owed in _load_owed(path, rule.norm, on).items()}


def _add_up(owed: Owed, minutes: Mapping[str, int], norm: Norm) -> Totals:
    pairs = [(minutes.get(key, 0), required) for key, required in owed.items() if required]
    met = sum(_has_reached(reached, required, norm) for reached, required in pairs)
    hours = Fraction(sum(reached for reached, _required in pairs), norm.hour_minutes)
    return Totals(met, len(pairs) - met, len(owed) - len(pairs), hours)


def _has_reached(minutes: int, required: int, norm: Norm) -> bool:
    return 100 * minutes >= required * norm.hour_minutes


def _select_people(path: str, on: date) -> People | None:
    """Select the members at or below a path; None stands for everybody at the top of the tree."""
    return Membership.objects.on(on).placed(on).under(path).values("person") if above(path) else None


def _sum_minutes(path: str, rule: HoursRule, on: date, known_on: date | None) -> dict[str, int]:
    lessons = select_lessons(_select_people(path, on), rule, on, known_on)
    by_person = Subquery(lessons, output_field=JSONField(), template=MINUTES)
    return Organization.objects.values_list(by_person, flat=True).first() or {}


@cached(*ROSTER_TABLES)
def _load_owed(path: str, norm: Norm, on: date) -> dict[str, Owed]:
    """Load what the members of each branch owe; most have had nothing but one membership all year."""
    memberships, first = Membership.objects.on(on).placed(on).under(path), date(on.year, 1, 1)
    histories = load_spans(_select_people(path, on), memberships.filter(starts_on__gt=first).values("person"))
    all_year = (Days(first, date.max),)
    count_required = cache(partial(_count_required, norm, on))  # Many members have the same spans.
    required = {
        str(key): count_required(history.memberships or all_year, history.team_posts, history.exemptions)
        for key, history in histories.items()
    }
    branches: defaultdict[str, Owed] = defaultdict(dict)
    for key, branch in memberships.values_list(Cast("person", TextField()), "org_path"):
        branches[branch][key] = required.get(key, norm.member_hours * 100)
    return dict(branches)


def _count_required(
    norm: Norm, on: date, memberships: Sequence[Days], posts: Sequence[Days], exemptions: Sequence[Days]
) -> int:
    progress = calculate_progress(History(memberships, team_posts=posts, exemptions=exemptions), norm, on)
    return int(progress.requirement.hours * 100) if progress.requirement else 0
