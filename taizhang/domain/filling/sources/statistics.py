"""The stocks and movements of the yearly return as measures."""

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from decimal import ROUND_HALF_UP, Decimal
from functools import cache, partial

from django.db.models import F
from django.utils.translation import gettext

from taizhang.core.language import in_words, localized
from taizhang.domain.access.roles import Permission
from taizhang.domain.filling.context import Context
from taizhang.domain.filling.sources.conditions import OF_MEMBERS, OF_ORGANIZATIONS
from taizhang.domain.filling.sources.counts import Measure, count_rows
from taizhang.domain.filling.sources.people import VIEW, People, find_members, load_members
from taizhang.domain.filling.sources.places import list_places
from taizhang.domain.filling.sources.source import Counted, Row, group_by_place
from taizhang.domain.indicators.movements import BEFORE, TOTAL
from taizhang.domain.indicators.return_form import Subject, load_return_form
from taizhang.domain.orgs.kinds import Kind, Level
from taizhang.domain.orgs.models import Membership
from taizhang.domain.reports.fields.scope import Scope
from taizhang.domain.reports.fields.years import LEVELS, MEMBERSHIP_NOUN, ORGANIZATION_PARTS, PLACE_NOUN, find_days
from taizhang.kernel import trees
from taizhang.kernel.periods import Period


def list_member_measures(people: People) -> Iterator[Measure]:
    """Yield the members on the day, those at the start of a period, and those who came or left in it."""
    context = people.context
    members = cache(lambda: group_by_place(people.members))
    earlier, changes = cache(partial(_load_opening_stock, context)), cache(partial(_load_changes, context))
    build = partial(Measure, calculate=partial(count_rows, MEMBERSHIP_NOUN), permissions=VIEW, subject=OF_MEMBERS)

    def find_changes(movements: frozenset[str], path: str, period: Period) -> list[Row]:
        counted = changes(path if path == context.office.path else trees.parent(path), period)
        return [row for movement in movements for row in counted[path, movement]]

    definition = gettext("Formal and probationary members of the organisation and of all below it.")
    stock = build("members", gettext("Number of members"), definition, lambda path, _: members()[trees.label(path)])
    yield stock
    mean = partial(_calculate_mean_age, people)
    yield replace(stock, code="members.age", label=gettext("Mean age of members"), calculate=mean, is_added=False)
    yield build(
        "members.before",
        gettext("Members at the start of the period"),
        definition,
        lambda path, period: earlier(period)[trees.label(path)],
        is_dated=True,
        subject="",
    )
    definition = gettext("As in the yearly return; moves within the organisation do not count.")
    for column in load_return_form().columns.values():
        if (column.subject, column.fact) == (Subject.MEMBERS, "movement") and not column.values & {BEFORE, TOTAL}:
            code, find = f"members.{column.code}", partial(find_changes, column.values)
            yield build(code, in_words(column.name), definition, find, words=(column.name.zh,), is_dated=True)


def list_organization_measures(context: Context) -> Iterator[Measure]:
    """Yield the numbers of primary organisations, in all and by level."""
    places = cache(lambda: group_by_place(row for row in list_places(context) if row.item.kind != Kind.DISTRICT))

    def find(level: Level | None, path: str, _period: Period) -> list[Row]:
        return [row for row in places()[trees.label(path)] if level in (None, row.item.level)]

    for part in ("all", *LEVELS):
        zh, en = ORGANIZATION_PARTS[part]
        yield Measure(
            f"organizations.{part}",
            f"{gettext('Number of organisations')} · {localized(zh=zh, en=en)}",
            gettext("The organisation itself and all below it, as in the yearly return."),
            partial(find, LEVELS.get(part)),
            partial(count_rows, PLACE_NOUN),
            (Permission.ORGS_VIEW,),
            OF_ORGANIZATIONS,
        )


def _calculate_mean_age(people: People, rows: Sequence[Row]) -> Counted:
    ages = {row.key: age for row in rows if (age := people.count_years(row.item.person.born_on)) is not None}
    mean = (Decimal(sum(ages.values())) / len(ages)).quantize(Decimal("0.1"), ROUND_HALF_UP) if ages else None
    return Counted(mean, MEMBERSHIP_NOUN, list(ages), len(rows) - len(ages))


def _load_opening_stock(context: Context, period: Period) -> Mapping[str, list[Row]]:
    opening = find_days(Scope(context.office, period, context.day)).opening
    return group_by_place(load_members(find_members(context.office.path, opening), opening))


def _load_changes(context: Context, path: str, period: Period) -> Mapping[tuple[str, str], list[Row]]:
    """Load who came and left, for an organisation and each directly below it, by path and movement."""
    days = find_days(Scope(context.places[trees.label(path)], period, context.day))
    changes = list(days.list_member_changes())
    memberships = Membership.objects.filter(pk__in={change.row_id for change in changes}).placed(F("starts_on"))
    members = {row.key: row for row in load_members(memberships, context.day)} if changes else {}
    rows = defaultdict[tuple[str, str], list[Row]](list)
    for change in changes:
        rows[change.path, change.movement].append(members[change.row_id])
    return rows
