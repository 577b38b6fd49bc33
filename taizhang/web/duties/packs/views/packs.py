"""Show packs of rules, their institutions and checklists, and the packs that ship with the product."""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import date
from pathlib import Path
from typing import Any

from django.db.models import Q
from django.http import HttpResponse, HttpResponseBase
from django.urls import reverse
from django.utils.translation import gettext, pgettext_lazy
from django.utils.translation import gettext_lazy as _

from taizhang.core.language import active_language, in_words
from taizhang.domain.access import policy
from taizhang.domain.access.roles import Permission
from taizhang.domain.duties.models import Pack, PackDraft
from taizhang.domain.duties.packfile.checklists import CheckItem, Checklist
from taizhang.domain.duties.packfile.definitions import CATEGORIES, InstitutionRule
from taizhang.domain.duties.packfile.pack import PackFile, format_pack_file, load_shipped_pack
from taizhang.domain.duties.packs import find_next_version, find_validities, load_rules
from taizhang.domain.inspections.models import Seen
from taizhang.domain.orgs.facts import get_organization_facts
from taizhang.domain.orgs.models import Placement
from taizhang.kernel.errors import N_, Refused
from taizhang.kernel.period_kind import Kind
from taizhang.kernel.periods import Period, Span
from taizhang.packs import SHIPPED
from taizhang.web.duties.lookups import find_chosen_organization
from taizhang.web.duties.packs import labels
from taizhang.web.duties.packs.editions import describe_latest_pack
from taizhang.web.ui.lists.filters import Filter, applied_by_view, condition
from taizhang.web.ui.lists.tables import Column, Table
from taizhang.web.ui.lists.views import Listing, render_list
from taizhang.web.ui.pages import PageRequest, page, render_page

VIEW = Permission.PACKS_VIEW
PUBLISH = Permission.PACKS_PUBLISH
Change = tuple[str, str, str, str]  # of what, which part of it, how it is and how it would be
FIRST_DAY = re.compile(r"^valid_from: .*$", re.MULTILINE)
VERSION = re.compile(r"^version: .*$", re.MULTILINE)


@dataclass(frozen=True, slots=True)
class Applied:
    """Whether an institution applies to an organisation, and the facts that decide it."""

    place: Placement
    holds: bool
    why: str
    rhythm: str


@dataclass(frozen=True)
class PackFilter(Filter):
    """Which versions: by title or code."""

    q: str = condition(
        _("Pack"),
        lambda rows, text: rows.filter(
            Q(title_zh__icontains=text) | Q(title_en__icontains=text) | Q(code__icontains=text)
        ),
        default="",
        type="search",
    )
    part: str = condition(_("Versions"), applied_by_view, default="", type="carried")


@page(VIEW)
def packs(request: PageRequest) -> HttpResponseBase:
    """Show the rules in force; list the versions if the address asks for more than a day, or none is in force."""
    context: dict[str, Any] = {"may_publish": policy.may(request.account, PUBLISH, on=request.today)}
    context["state"] = labels.state
    context["drafts"] = list(PackDraft.objects.filter(person=request.account.person)) if context["may_publish"] else []
    context["published"] = describe_latest_pack(request.today)
    versions = find_validities() if request.GET.keys() <= {"view", "on", "theme"} else []
    context["coming"] = [version for version, span in versions if span.first > request.on]
    for found, span in versions:
        if request.on in span:
            return _render_pack(request, found, span, context)
    listing = Listing(_("Rule packs"), _table(request.on), "duties/packs/list.html")
    rows = Pack.objects.defer("content")
    return render_list(request, listing, PackFilter.from_query(request.GET), rows, context=context)


def _table(on: date) -> Table:
    def load(rows: Sequence[Any]) -> None:
        spans = {pack.pk: span for pack, span in find_validities()}
        for row in rows:
            row.span = spans[row.pk]

    columns = (
        Column(
            "title",
            _("Pack"),
            lambda row: labels.title(row),
            width="wide",
            heading=pgettext_lazy("workbook", "Pack"),
        ),
        Column("version", _("Version"), str, by=("code", "version")),
        Column("valid", _("Rules"), lambda row: labels.valid(row.span), by=("valid_from",)),
        Column("state", _("State"), lambda row: labels.state(row.span, on)[0]),
        Column("published_by_name", _("Publisher"), heading=_("Published by")),
        Column("published_at", _("Published"), by=("published_at",)),
    )
    return Table(columns, ("-valid_from", "-id"), load=load, phone=("version", "valid"))


@page(VIEW)
def pack(request: PageRequest, code: str, version: int) -> HttpResponse:
    """Show one version: theme, mechanisms, projects, categories, institutions and lights; or its file."""
    found, span = find_published_pack(code, version)
    if request.GET.get("format") == "yaml":
        return pack_file_response(format_pack_file(load_rules(found).content), f"{found.code}-v{found.version}")
    return _render_pack(request, found, span, {})


def _render_pack(request: PageRequest, found: Pack, span: Span, news: dict[str, Any]) -> HttpResponse:
    context = {**news, "pack": found, "rules": load_rules(found), "span": span, "words": labels}
    return render_page(request, "duties/packs/pack.html", context | _find_tools(request, span))


@page(VIEW)
def institution(request: PageRequest, code: str, version: int, institution: str) -> HttpResponse:
    """Show one institution: rule, clause, rhythm, scope, points, evidence, and whether it applies to us."""
    found, span = find_published_pack(code, version)
    rules = load_rules(found)
    rule = find_pack_institution(found, institution)
    context = {"pack": found, "rules": rules, "rule": rule, "span": span, "words": labels}
    context |= {"applied": _applied(request, rules, rule), **_find_tools(request, span)}
    return render_page(request, "duties/packs/institution.html", context)


def _find_tools(request: PageRequest, span: Span) -> dict[str, bool]:
    """Find what the user may do with a version; a draft builds on the latest, so a superseded one offers none."""
    may_publish = policy.may(request.account, PUBLISH, on=request.today)
    is_current = span.last >= request.today or span == find_validities()[-1][1]
    return {"may_draft": may_publish and is_current, "may_withdraw": may_publish and span.first > request.today}


def pack_file_response(text: str, name: str) -> HttpResponse:
    """Return a pack as a file that can be edited and uploaded again."""
    response = HttpResponse(text, content_type="application/yaml; charset=utf-8")
    response["Content-Disposition"] = f'attachment; filename="{name}.yaml"'
    return response


def _applied(request: PageRequest, rules: PackFile, rule: InstitutionRule) -> Applied | None:
    """Return what the institution means for the user's chosen organisation; None without one."""
    try:
        place = find_chosen_organization(request, VIEW)
    except Refused:
        if request.GET.get("organization"):
            raise
        return None
    facts = get_organization_facts([place.organization_id], request.on).get(place.organization_id)
    if facts is None:
        return None
    values = facts.values()
    rhythm = in_words(rule.rhythm_for(values))
    return Applied(place, rule.applies.holds(values), rule.applies.why(values, active_language()), rhythm)


def find_published_pack(code: str, version: int) -> tuple[Pack, Span]:
    """Return a published version with its days; else 404."""
    for each, span in find_validities():
        if (each.code, each.version) == (code, version):
            return each, span
    raise pack_not_found(f"{code} v{version}")


def find_pack_institution(pack: Pack, code: str) -> InstitutionRule:
    """Return an institution of a version; else 404."""
    for rule in load_rules(pack).institutions:
        if rule.code == code:
            return rule
    raise pack_not_found(f"{pack.code} v{pack.version} {code}")


def pack_not_found(name: str) -> Refused:
    """Refuse what no pack has: 404."""
    return Refused(
        N_("The packs have no “{name}”."),
        N_("Choose one from the list of packs."),
        code="packs.unknown",
        name=name,
    )


@page(VIEW)
def checklist(request: PageRequest, code: str, version: int, category: str) -> HttpResponse:
    """Show one checklist by section; in print with boxes to tick and lines to write on."""
    pack, span = find_published_pack(code, version)
    rules = load_rules(pack)
    found = rules.checklist(category)
    if found is None:
        raise pack_not_found(f"{code} v{version} {category}")
    tabs = [
        {
            "label": in_words(each.title),
            "url": reverse("packs:checklist", args=[code, version, each.category]),
            "current": each is found,
        }
        for each in rules.checklists
    ]
    context: dict[str, Any] = {"pack": pack, "rules": rules, "span": span, "checklist": found, "tabs_of": tabs}
    return render_page(request, "duties/packs/checklist.html", {**context, "seen": Seen, "words": labels})


def compare_checklists(today: PackFile, new: PackFile) -> Iterator[Change]:
    """Compare the checklists of two versions: standards and items added, removed or changed."""
    for category in CATEGORIES:
        before = today.checklist(category)
        after = new.checklist(category)
        title = in_words((after or before).title) if after or before else ""  # type: ignore[union-attr]
        old_items = _items(before)
        new_items = _items(after)
        for code in dict.fromkeys([*old_items, *new_items]):
            descriptions = [_describe_item(items.get(code)) for items in (old_items, new_items)]
            if descriptions[0] != descriptions[1]:
                yield title, code, descriptions[0], descriptions[1]


def _items(checklist: Checklist | None) -> dict[str, CheckItem]:
    return {item.code: item for item in checklist.items} if checklist else {}


def _describe_item(item: CheckItem | None) -> str:
    """Describe an item in one line; empty without one."""
    if item is None:
        return ""
    parts = [in_words(item.text), labels.method(item), str(item.weight)]
    parts += [gettext("essential")] if item.essential else []
    parts += [gettext("may not apply")] if item.may_not_apply else []
    parts += [in_words(each) for each in (item.evidence, item.basis) if each]
    return " · ".join(parts)


@page(VIEW)
def shipped(request: PageRequest) -> HttpResponse:
    """List the shipped packs; publishers may check what one would change."""
    context: dict[str, Any] = {"packs": [load_shipped_pack(path) for path in SHIPPED]}
    context["may_publish"] = policy.may(request.account, PUBLISH, on=request.today)
    context["starts_on"] = suggest_first_day(request.today)
    return render_page(request, "duties/packs/shipped.html", context)


@page(VIEW)
def file(request: PageRequest, code: str) -> HttpResponse:
    """Return a shipped pack, with its comments."""
    return pack_file_response(find_shipped_pack(code).read_text("utf-8"), code)


def suggest_first_day(today: date) -> date | None:
    """Return the first of the month after today and after the latest pack's start; None for a district's first pack."""
    starts = [days.first for _pack, days in find_validities()]
    return Period.containing(max(today, *starts), Kind.MONTH).next.first if starts else None


def prepare_shipped_pack(code: str, starts_on: date | None) -> str:
    """Return the text of one from a day on, under the number that follows the district's own versions of it."""
    text = find_shipped_pack(code).read_text("utf-8")
    text = VERSION.sub(f"version: {find_next_version(code)}", text, count=1)
    return FIRST_DAY.sub(f"valid_from: {starts_on}", text, count=1) if starts_on else text


def find_shipped_pack(code: str) -> Path:
    """Return the path of a shipped pack; else 404."""
    found = next((path for path in SHIPPED if path.stem == code), None)
    if found is None:
        raise pack_not_found(code)
    return found
