"""Add up the hours of many members without loading a history for each.

What they owe is kept until the roster changes, and the database sums up their lessons.
"""

from collections import Counter, defaultdict
from collections.abc import Collection, Sequence
from dataclasses import dataclass
from datetime import date
from decimal import Decimal
from fractions import Fraction
from functools import cache, partial

from django.db.models import JSONField, Subquery, TextField
from django.db.models.functions import Cast

from taizhang.core.cache import cached, cached_as, watch_tables
from taizhang.core.models import AuditEntry
from taizhang.domain.indicators import units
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

# Plain types load fastest. A member owes hundredths of an hour, and 0 where the rule does not apply.
Owed = list[tuple[str, str, int]]  # the membership, the person, and what they owe
Standing = tuple[str, Outcome, int]  # the membership, its outcome, and the minutes of study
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
        if not self.expected:
            return None
        mean = self.exact_hours / self.expected
        return Decimal(units.HOURS.round(Decimal(mean.numerator) / mean.denominator))


def count_by_branch(path: str, on: date, known_on: date | None = None) -> dict[str, Totals]:
    """Add up the members of each branch at or below a path, by the branch's path."""
    rule = find_hours_rule(on)
    if rule is None:
        return {}
    key = ("hours", path, on, known_on, rule.norm, rule.codes)
    return cached_as(key, partial(_count_by_branch, path, rule, on, known_on), TABLES, find_records_version())


def list_standings(
    path: str, rule: HoursRule, on: date, known_on: date | None, since: date
) -> dict[str, list[Standing]]:
    """List the members of a day with their minutes since another day of its year, by the path of their branch."""
    lessons = select_lessons(_select_people(path, on), rule, on, known_on, since)
    by_person = Subquery(lessons, output_field=JSONField(), template=MINUTES)
    minutes = Counter[str](Organization.objects.values_list(by_person, flat=True).first())
    return {
        branch: [(key, _judge(minutes[person], required, rule.norm), minutes[person]) for key, person, required in owed]
        for branch, owed in _load_targets(path, rule.norm, on).items()
    }


def find_records_version() -> str:
    """Return the hash of the last audit entry that may have changed a standing record; their tables are not tracked."""
    entries = AuditEntry.objects.filter(verb__startswith="records.").exclude(verb="records.approve")
    return entries.values_list("hash", flat=True).last() or ""


def _count_by_branch(path: str, rule: HoursRule, on: date, known_on: date | None) -> dict[str, Totals]:
    branches = list_standings(path, rule, on, known_on, date(on.year, 1, 1))
    return {branch: _add_up(standings, rule.norm) for branch, standings in branches.items()}


def _add_up(standings: Sequence[Standing], norm: Norm) -> Totals:
    counts = Counter(outcome for _key, outcome, _minutes in standings)
    total = sum(minutes for _key, outcome, minutes in standings if outcome is not Outcome.NOT_APPLICABLE)
    hours = Fraction(total, norm.hour_minutes)
    return Totals(counts[Outcome.MET], counts[Outcome.OPEN], counts[Outcome.NOT_APPLICABLE], hours)


def _judge(minutes: int, required: int, norm: Norm) -> Outcome:
    if not required:
        return Outcome.NOT_APPLICABLE
    return Outcome.MET if 100 * minutes >= required * norm.hour_minutes else Outcome.OPEN


def _select_people(path: str, on: date) -> People | None:
    """Select the members at or below a path; None stands for everybody at the top of the tree."""
    return Membership.objects.on(on).placed(on).under(path).values("person") if above(path) else None


@cached(*ROSTER_TABLES)
def _load_targets(path: str, norm: Norm, on: date) -> dict[str, Owed]:
    """Load what the members of each branch owe; most have had nothing but one membership all year."""
    memberships, first = Membership.objects.on(on).placed(on).under(path), date(on.year, 1, 1)
    histories = load_spans(_select_people(path, on), memberships.filter(starts_on__gt=first).values("person"))
    all_year = (Days(first, date.max),)
    count_required = cache(partial(_count_required, norm, on))  # Many members have the same spans.
    required = {
        str(key): count_required(history.memberships or all_year, history.team_posts, history.exemptions)
        for key, history in histories.items()
    }
    branches: defaultdict[str, Owed] = defaultdict(list)
    for key, person, branch in memberships.values_list(
        Cast("pk", TextField()), Cast("person", TextField()), "org_path"
    ):
        branches[branch].append((key, person, required.get(person, norm.member_hours * 100)))
    return dict(branches)


def _count_required(
    norm: Norm, on: date, memberships: Sequence[Days], posts: Sequence[Days], exemptions: Sequence[Days]
) -> int:
    progress = calculate_progress(History(memberships, team_posts=posts, exemptions=exemptions), norm, on)
    return int(progress.requirement.hours * 100) if progress.requirement else 0
