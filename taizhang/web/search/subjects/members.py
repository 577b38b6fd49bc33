"""Count members by age, sex, standing, post and years in the Party."""

from collections.abc import Iterator
from datetime import date, timedelta
from functools import partial
from typing import Any

from django.urls import reverse
from django.utils.translation import gettext, ngettext
from django.utils.translation import gettext_lazy as _

from taizhang.domain.access.roles import Permission
from taizhang.domain.orgs.kinds import PostKind
from taizhang.domain.orgs.models.person import Sex, Standing
from taizhang.kernel.asking.periods import Bounds
from taizhang.kernel.asking.vocabulary import Role
from taizhang.kernel.periods import add_years
from taizhang.web.orgs.people import lists
from taizhang.web.orgs.people.labels import SEX_LABELS, STANDING_LABELS
from taizhang.web.orgs.people.lookups import build_member_url
from taizhang.web.search.registry import Condition, Examples, Subject, load_vocabulary
from taizhang.web.search.replies import BRANCH_TIER, Asked, Reply, Result
from taizhang.web.ui.formats import format_number
from taizhang.web.ui.pages import PageRequest

ADMITTED = "admitted"
CONDITIONS = {
    **{sex.name.lower(): Condition(SEX_LABELS[sex], "sex", str(sex.value)) for sex in (Sex.MALE, Sex.FEMALE)},
    **{standing.value: Condition(STANDING_LABELS[standing], "standing", standing.value) for standing in Standing},
    **{post.value: Condition(post.label, "post", post.value) for post in PostKind},
    "floating": Condition(_("Floating"), "floating"),
    "lost": Condition(_("Contact lost"), "lost"),
    ADMITTED: Condition(_("Admitted in the period"), ADMITTED, ""),
}
EXAMPLE = _("Members over 70")
EXAMPLES = Examples(office=EXAMPLE, branch=EXAMPLE, place=_("How many members are in {place}?"))


def list_subjects(_request: PageRequest, _text: str) -> Iterator[Subject]:
    """Yield the members."""
    vocabulary = load_vocabulary(__file__, "members")
    yield Subject("members", _("Members"), vocabulary, count_members, Permission.PEOPLE_VIEW, CONDITIONS, EXAMPLES)


def count_members(asked: Asked) -> Reply:
    """Count the members of the register, as of the end of a period that has passed."""
    age, is_admitted = Bounds.meet(asked.question.list_values(Role.AGE)), ADMITTED in asked.conditions
    day = None if is_admitted else asked.past_day
    since, until = _find_admission_days(asked, day or asked.request.today)
    page, url = asked.open(
        reverse("people"),
        view=lists.REGISTER,
        organization=asked.code,
        youngest=age.least,
        oldest=age.most,
        joined_since=since,
        joined_until=until,
        on=day,
    )
    chosen = lists.PersonFilter.from_query(page.GET)
    rows = chosen.apply(lists.rows(page, chosen, lists.find_filter_path(page, chosen))).order_by("org_path", lists.NAME)
    count = rows.count()
    by_branch = asked.tier == BRANCH_TIER and not asked.is_about_branch and not chosen.post
    shown = (
        asked.count_by_tier(rows, url) if by_branch else asked.list_rows(rows, partial(describe_member, page.on), url)
    )
    sentence = ngettext("There is %(count)s such member.", "There are %(count)s such members.", count)
    if not asked.conditions and age == (None, None) and not (since or until):
        sentence = ngettext("There is %(count)s member.", "There are %(count)s members.", count)
    note = gettext("Members whose day of admission was not entered are not counted.") if since or until else ""
    return Reply(sentence % {"count": format_number(count)}, url, shown, count, note)


def describe_member(on: date, membership: Any) -> Result:
    """Describe a placed membership of a day, which has `is_reached`."""
    name = membership.person.name
    url = build_member_url(membership.person_id, name, on, is_reached=membership.is_reached)
    return Result(name, membership.org_name, url)


def _find_admission_days(asked: Asked, on: date) -> tuple[date | None, date | None]:
    """Return the first and the last day of admission that the period and the years in the Party allow."""
    years = Bounds.meet(asked.question.list_values(Role.SENIORITY))
    firsts = [] if years.most is None else [add_years(on, -years.most - 1) + timedelta(days=1)]
    lasts = [] if years.least is None else [add_years(on, -years.least)]
    if ADMITTED in asked.conditions:
        firsts.append(asked.span.first if asked.span else date(on.year, 1, 1))
        lasts.append(asked.span.last if asked.span else on)
    return max(firsts, default=None), min(lasts, default=None)
