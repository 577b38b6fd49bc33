"""Collect what a branch could put on the agenda of a gathering that it prepares.

The themes of the offices above come first, then the lines that apps add through `planning_page`, and last the other
gatherings that the branch still owes. Every text is taken from stored rows or from the rule pack.
"""

from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass
from datetime import date

from django.utils.translation import gettext

from taizhang.core.language import in_words
from taizhang.domain.duties.packfile.definitions import RequirementRule
from taizhang.domain.duties.packs.in_force import find_pack
from taizhang.domain.records.models import GatheringPlan
from taizhang.domain.records.month_themes import OfficeTheme, list_month_themes
from taizhang.domain.records.paper.blanks import find_owed_duties
from taizhang.domain.records.planning import AGENDA, name_kinds
from taizhang.kernel.period_kind import PeriodKind
from taizhang.kernel.periods import Period
from taizhang.web.additions import ComingGathering, ToDo, planning_page, read_lines
from taizhang.web.duties.labels import is_plannable
from taizhang.web.records import labels
from taizhang.web.ui.pages import PageRequest


@dataclass(frozen=True, slots=True)
class Suggestion:
    """A text that the user can tick for the theme or the agenda of a planned gathering."""

    text: str
    note: str = ""
    added_kind: str = ""  # The code of the requirement that the gathering also serves if this is ticked.
    is_from_office: bool = False


@dataclass(frozen=True, slots=True)
class Suggestions:
    """The suggested themes and agenda items for one gathering, and the requirements that it is held under.

    `occasion` identifies the day and the kinds that they were collected for.
    """

    themes: Sequence[Suggestion] = ()
    items: Sequence[Suggestion] = ()
    rules: Sequence[RequirementRule] = ()
    offices: Sequence[OfficeTheme] = ()
    occasion: str = ""


def collect_suggestions(request: PageRequest, gathering: ComingGathering) -> Suggestions:
    """Collect the suggestions that fit the day and the kinds of `gathering`."""
    pack = find_pack(gathering.day)
    rules = [rule for rule in pack.requirements_in_form_order if rule.code in gathering.kinds] if pack else []
    month = Period.containing(gathering.day, PeriodKind.MONTH)
    offices = list_month_themes(gathering.place.organization_id, month, request.today)
    themes = [Suggestion(office.theme, office.office_name, is_from_office=True) for office in offices if office.theme]
    items = [Suggestion(item, office.office_name, is_from_office=True) for office in offices for item in office.items]
    lines = [*read_lines(planning_page.collect(request, gathering)), *_list_owed(gathering, request.today)]
    items += filter(None, (_fit(line, rules, gathering.day) for line in lines))
    occasion = " ".join([gathering.day.isoformat(), *sorted(gathering.kinds)])
    return Suggestions(themes, items, rules, offices, occasion)


def list_offered(suggestions: Sequence[Suggestion], ticked: Sequence[str], taken: Collection[str]) -> list[Suggestion]:
    """List each of `suggestions` once, except those whose texts the plan has `taken` already.

    A text that the user has `ticked` stays on the list even if it is no longer suggested.
    """
    offered: dict[str, Suggestion] = {}
    for suggestion in suggestions:
        if suggestion.text not in taken:
            offered.setdefault(suggestion.text, suggestion)
    for text in ticked:
        offered.setdefault(text, Suggestion(text))
    return list(offered.values())


def _fit(line: ToDo, rules: Sequence[RequirementRule], day: date) -> Suggestion | None:
    """Turn `line` into a suggestion, or return None if a gathering under `rules` cannot deal with it."""
    text = " ".join(line.what.split())[: AGENDA.max_length]
    if not line.meets or any(rule.code in line.meets for rule in rules):
        return Suggestion(text, line.note)
    added = next((code for code in line.meets if any(code in rule.combines_with for rule in rules)), None)
    if added is None:
        return None
    kind = name_kinds([added], find_pack(day))
    together = "" if kind in text else gettext("Held together with: {kind}").format(kind=kind)
    return Suggestion(text, " · ".join(filter(None, (line.note, together))), added)


def _list_owed(gathering: ComingGathering, today: date) -> Iterator[ToDo]:
    """Yield a line for each other usual kind of gathering that is owed on the day, and is not planned yet."""
    pack = find_pack(gathering.day)
    if pack is None:
        return
    key = gathering.place.organization_id
    plans = list(GatheringPlan.objects.filter(organization=key, day__gte=today).unrecorded())
    usual = set(pack.first_listed_codes) - set(gathering.kinds)
    for duty in find_owed_duties(gathering.place, Period.containing(gathering.day, PeriodKind.QUARTER)):
        if duty.institution not in usual or gathering.day not in duty.span:
            continue
        rule = pack.requirement(duty.institution)
        if is_plannable(rule) and not any(plan.is_for(duty) for plan in plans):
            note = gettext("Not yet held for {period}").format(period=labels.occurrence(duty))
            yield ToDo(in_words(rule.short), note, "", "record", meets=(rule.code,))
