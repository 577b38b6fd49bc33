"""Count each member's first political birthday of a year."""

from dataclasses import replace
from datetime import date

from taizhang.domain.records.models import Mention
from taizhang.kernel.periods import Span
from tests.everywhere.indicators.known_records import list_standing

BIRTHDAY = "L11"  # in the supplied packs


def count(case):
    years = Span(date(case.days.first.year, 1, 1), case.days.last)
    gatherings = {row.pk: row for row in list_standing(replace(case, days=years))}
    mentions = [row for row in Mention.objects.all() if row.institution == BIRTHDAY and row.activity_id in gatherings]
    firsts = {}
    for mention in sorted(mentions, key=lambda row: (gatherings[row.activity_id].held_on, row.pk)):
        gathering = gatherings[mention.activity_id]
        firsts.setdefault((mention.person_id, gathering.held_on.year), gathering)
    held = [row for row in firsts.values() if case.has(row.held_on) and case.locate(row.organization_id, row.held_on)]
    return {"birthdays.held": len(held)}
