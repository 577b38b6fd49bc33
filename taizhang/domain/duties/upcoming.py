"""Find the requirements whose time comes only later in the year, so that they have no duties yet."""

from datetime import date

from taizhang.domain.duties.packfile.pack import PackFile
from taizhang.domain.orgs.kinds import Level
from taizhang.domain.orgs.models import Placement
from taizhang.kernel.periods import Period, Span
from taizhang.kernel.workdays import Calendar


def find_upcoming(rules: PackFile, place: Placement, on: date) -> dict[str, Span]:
    """Return the first days of each such requirement, by code. For a branch, only those that surely apply to it."""
    facts = {"level": place.level.value, "category": place.category}
    is_branch = place.level is Level.BRANCH
    upcoming = {}
    for rule in rules.institutions:
        applies = not is_branch or (rule.applies.names() <= facts.keys() and rule.applies.holds(facts))
        rhythm = rule.rhythm_by(facts if is_branch else {})
        # Holidays move only the due day, so the plain calendar is enough.
        if (
            rule.is_active
            and applies
            and not rhythm.occurrences(Span(date(on.year, 1, 1), on), calendar=Calendar.plain())
        ):
            for occurrence in rhythm.occurrences(Period.of_year(on.year), calendar=Calendar.plain())[:1]:
                upcoming[rule.code] = occurrence.span
    return upcoming
