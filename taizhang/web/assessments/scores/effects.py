"""Show which results decisions change, and name the remedies that change nothing."""

from collections.abc import Iterable, Iterator, Sequence
from datetime import date
from typing import Any

from django.urls import reverse
from django.utils.translation import gettext

from taizhang.domain.access import policy
from taizhang.domain.access.past_scopes import covered
from taizhang.domain.access.roles import Permission
from taizhang.domain.assessments import remedies
from taizhang.domain.assessments.models import Assessment, Deviation, Override, Stage
from taizhang.domain.assessments.rules import name_organization
from taizhang.domain.assessments.scores import ResultChange, find_organization_names, load_scheme
from taizhang.kernel.periods import Period
from taizhang.web.additions import ToDo
from taizhang.web.assessments.scores import labels
from taizhang.web.ui.formats import format_period
from taizhang.web.ui.lists.paging import cap_list
from taizhang.web.ui.pages import PageRequest

MOST_CHANGES = 20  # changes shown at once


def describe_changes(request: PageRequest, assessment: Assessment, changes: Sequence[ResultChange]) -> dict[str, Any]:
    """Build the table of the changes that are in scope."""
    scheme = load_scheme(assessment.scheme)
    reach = policy.scope(request.account, Permission.SCORES_VIEW, on=request.today)
    shown = cap_list([change for change in changes if change.of_itself and covered(reach, change.path)], MOST_CHANGES)
    names = find_organization_names([change.organization_id for change in shown], Period.parse(assessment.period).last)
    rows = [
        {
            "name": names.get(change.organization_id, ""),
            "before": f"{labels.mark(change.units[0])} {labels.grade_name(scheme, change.grade[0])}",
            "after": f"{labels.mark(change.units[1])} {labels.grade_name(scheme, change.grade[1])}",
        }
        for change in shown
    ]
    return {"rows": rows, "more": shown.more}


def describe_effects(request: PageRequest, effects: Iterable[remedies.Effect]) -> list[dict[str, Any]]:
    """Describe each effect. For published results, name the special decision that brings it about."""
    return [_describe_effect(request, effect) for effect in effects if effect.changes]


def describe_ineffective(assessment: Assessment, on: date) -> Iterator[ToDo]:
    """Name the upheld objections and the corrections that the published results would not show."""
    last = Period.parse(assessment.period).last
    for objection in remedies.list_ineffective_objections(assessment, on):
        words = gettext("{name}: the objection was upheld, but neither score nor grade changes")
        name = name_organization(objection.organization_id, last)
        yield ToDo(words.format(name=name), "", reverse("scores:objection", args=[objection.pk]), "warn")
    for override in remedies.list_ineffective_corrections(assessment, on):
        if override.confirmed_at:
            yield _name_override(override, gettext("{name}: the correction of {period} does not change this result"))
        else:
            yield _name_override(override, gettext("{name}: the correction of {period} awaits its second person"))
    for override in remedies.list_overtaken_overrides(assessment, on):
        words = gettext("{name}: two people have set the result of {period}, so later decisions do not change it")
        yield _name_override(override, words)
    for name in find_organization_names(remedies.list_ineffective_waivers(assessment, on), last).values():
        words = gettext("{name}: waivers that were given after the deadline count only by a correction")
        yield ToDo(words.format(name=name), "", reverse("scores:assessment", args=[assessment.pk]), "warn")


def _name_override(override: Override, words: str) -> ToDo:
    period = Period.parse(override.assessment.period)
    name = name_organization(override.organization_id or override.assessment.organization_id, period.last)
    url = reverse("scores:assessment", args=[override.assessment_id])
    return ToDo(words.format(name=name, period=format_period(period)), "", url, "warn")


def _describe_effect(request: PageRequest, effect: remedies.Effect) -> dict[str, Any]:
    assessment = effect.assessment
    context = {"assessment": assessment, "changed": describe_changes(request, assessment, effect.changes)}
    if not assessment.published_at:
        return context
    kind = Deviation.UNLOCK if assessment.stage == Stage.LOCKED else Deviation.DECISIONS
    may_decide = policy.may(request.account, Permission.SCORES_DECIDE, assessment.organization_id, on=request.today)
    is_proposed = Override.objects.waiting().filter(assessment=assessment, kind=kind).exists()
    return {**context, "kind": kind.value, "may_decide": may_decide, "is_proposed": is_proposed}
