"""Read, check, rebuild and write a whole pack of rules."""

from __future__ import annotations

import hashlib
import json
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date
from functools import cache
from pathlib import Path
from typing import Any

import yaml

from taizhang.core.rule_files.yaml_cursor import Cursor
from taizhang.core.rule_files.yaml_syntax import FileRefused, Problem, ProblemLog, YamlItem, read_yaml
from taizhang.domain.duties.packfile.checklists import Checklist, read_checklists
from taizhang.domain.duties.packfile.definitions import (
    CATEGORIES,
    USUAL_ESSENTIALS,
    Document,
    InstitutionRule,
    Lights,
    ProgrammeEntry,
    SupervisionRule,
    VisitRule,
    Wording,
)
from taizhang.domain.duties.packfile.institutions import (
    Context,
    PointScheme,
    Schemes,
    read_institution,
)
from taizhang.domain.duties.packfile.programme import SECTIONS, Programme, link_requirements, read_programme
from taizhang.domain.duties.packfile.sections import (
    AnomalyRule,
    Documents,
    RectificationRule,
    read_anomaly_rule,
    read_categories,
    read_day,
    read_documents,
    read_lights,
    read_rectification,
    read_supervision_rule,
    read_visit_rule,
    read_wording,
)
from taizhang.domain.duties.packfile.themes import Theme, read_themes
from taizhang.kernel.errors import N_, Refused
from taizhang.kernel.recurrence import Every
from taizhang.packs import SHIPPED

REQUIRED = [
    "pack",
    "version",
    "valid_from",
    "title",
    "documents",
    "categories",
    "lights",
    "evidence_types",
    "points",
    "institutions",
]
OPTIONAL = (
    *("valid_to", "note", *SECTIONS, "everyday", "essential", "themes"),
    *("visits", "supervision", "checklists", "rectification", "oddities"),
)
SUPPLIED_CODES = tuple(path.stem for path in SHIPPED)
FORM_KEYS = ("everyday", "themes")  # what a form offers, and in which order, is no rule
# The keys of a pack, of an institution and of what both hold, as people write them.
_ORDER = (
    "pack", "version", "valid_from", "valid_to", "code", "active", "category", "name", "short", "title", "text",
    "method", "rule", "example", "if", "every", "times", "note", "documents", "article", "issued", "grade", "url",
    "headings", "leader", "indicator", "schedule", "shows", "registers",
    "theme", "mechanisms", "projects", "everyday", "categories", "levels", "applies_if", "rhythm", "variants",
    "attendees", "asks", "quorum", "num", "den", "op", "of", "for", "passing", "ceiling", "evidence", "type",
    "form", "required", "keep", "green_up_to", "yellow_up_to", "lights", "visits", "checklists", "standards",
    "sections", "items", "supervision", "rectification", "oddities", "evidence_types", "weight", "essential",
    "may_not_apply", "points", "organization", "member", "per_event", "kind", "amount", "cap", "floor", "combines_with",
    "basis", "document", "quote", "source", "checked", "proposed", "parameters", "red", "themes", "institutions",
    "zh", "en",
)  # fmt: skip


class PackRefused(FileRefused):
    """A pack file that cannot be used."""

    heading = N_("The rule pack “{file}” has {count} problems, so it was not used:")
    kind = "pack"


def check_whole(root: Cursor, institutions: list[Cursor]) -> None:
    """Note what no single place of the file shows."""
    _check_codes(institutions)
    _check_weights(root, institutions)
    _check_categories(root)
    _check_validity(root)


def _check_codes(institutions: list[Cursor]) -> None:
    first: dict[str, int] = {}
    for place in (institution.at("code") for institution in institutions):
        code = place.plain()
        if not isinstance(code, str):
            continue
        if code in first:
            rule = N_("The requirement “{name}” appears twice, first on line {first}.")
            remedy = N_("Keep one of them.")
            place.problem(rule, remedy, code="duplicate_institution", name=code, first=first[code])
        first.setdefault(code, place.line)


def _check_weights(root: Cursor, institutions: list[Cursor]) -> None:
    weights = [place.at("weight").plain() for place in institutions]
    numbers = [weight for weight in weights if isinstance(weight, int) and not isinstance(weight, bool)]
    if institutions and len(numbers) == len(weights) and sum(numbers) != 100:
        rule = N_("The weights add up to {sum}. They must add up to 100.")
        remedy = N_("Change the weights of the requirements.")
        root.at("institutions").problem(rule, remedy, code="weights", sum=sum(numbers))


def _check_categories(root: Cursor) -> None:
    place = root.at("categories")
    for cursor in place.items() if place.given else ():
        cursor.at("code").choice(CATEGORIES)


def _check_validity(root: Cursor) -> None:
    until = root.at("valid_to")
    if not until.given:
        return
    first = read_day(root.at("valid_from"))
    last = read_day(until)
    if date.min not in (first, last) and last < first:
        rule = N_("The rule pack ends on {last}, before its start date, {first}.")
        remedy = N_("Correct one of the dates.")
        until.problem(rule, remedy, code="validity", first=first, last=last)


@dataclass(frozen=True)
class PackFile:
    """A rule pack: its title, validity, programme, institutions and how points are counted.

    ``content`` is the plain mapping to store; ``sha256`` is the digest of that content, so a pack rebuilt from
    storage has the digest of its file, whatever comments the file held.
    """

    code: str
    version: int
    valid_from: date
    valid_to: date | None
    title: Wording
    note: Wording | None
    documents: Mapping[str, Document]
    programme: Programme  # as it was published; `find_programme` adds what the office has changed
    categories: tuple[ProgrammeEntry, ...]
    lights: Lights
    visits: VisitRule | None
    checklists: tuple[Checklist, ...]
    supervision: SupervisionRule | None
    rectification: RectificationRule | None
    oddities: AnomalyRule | None
    organization_scheme: PointScheme
    member_scheme: PointScheme
    institutions: tuple[InstitutionRule, ...]
    everyday: tuple[str, ...]  # the codes of those that branches record all the time, in the order of a form
    essential: tuple[str, ...]  # the codes of those whose waivers the district office confirms
    themes: tuple[Theme, ...]  # that a gathering may have
    content: Mapping[str, Any]
    sha256: str

    def institution(self, code: str) -> InstitutionRule:
        """Return the institution with a code; refuse an unknown one."""
        for rule in self.institutions:
            if rule.code == code:
                return rule
        raise Refused(
            N_("The rule pack {pack} has no requirement “{name}”."),
            N_("Choose one of: {known}."),
            code="pack.unknown_institution",
            pack=self.code,
            name=code,
            known=[institution_rule.code for institution_rule in self.institutions],
        )

    @property
    def foremost(self) -> tuple[str, ...]:
        """The codes to list first in every choice of institution; by default the monthly ones."""
        monthly = (institution.code for institution in self.institutions if institution.rhythm.every is Every.MONTH)
        return tuple(code for code in self.everyday or monthly if self.institution(code).is_active)

    @property
    def in_forms(self) -> tuple[InstitutionRule, ...]:
        """The institutions as one chooses among them, always in the same places: the foremost, then the others."""
        places = {code: place for place, code in enumerate(self.foremost)}
        return tuple(sorted(self.institutions, key=lambda rule: (places.get(rule.code, len(places)), rule.order)))

    def theme_name(self, code: str) -> Wording:
        """Return the name of a gathering's theme; a code that the pack does not know stays as it is."""
        return next((theme.name for theme in self.themes if theme.code == code), Wording(code, code))

    def checklist(self, category: str) -> Checklist | None:
        """Return the checklist for organisations of a category; None when the pack has none."""
        return next((each for each in self.checklists if each.category == category), None)


def load_pack_file(path: Path | str, *, pictures: bool = False) -> PackFile:
    """Read a pack file, or refuse it with every problem found; `pictures`: whether it may demand some."""
    path = Path(path)
    log = ProblemLog(str(path), kind=PackRefused.kind)
    return _whole(_read(read_yaml(path, log), log, pictures=pictures), log)


@cache
def load_shipped_pack(path: Path) -> PackFile:
    """Read a pack file that ships with the program, once in each process."""
    return load_pack_file(path)


def check_pack_file(path: Path | str, *, pictures: bool = False) -> list[Problem]:
    """All problems of a pack file in the order of its lines; none when it can be published."""
    log = ProblemLog(str(path), kind=PackRefused.kind)
    _read(read_yaml(Path(path), log), log, pictures=pictures)
    return log.sorted()


def build_pack(content: Mapping[str, Any]) -> PackFile:
    """Rebuild a pack from what was stored of it; whether it may demand pictures was asked when it was published."""
    log = ProblemLog(str(content.get("pack", "")), kind=PackRefused.kind)
    return _whole(_read(YamlItem.of(content), log, pictures=True), log)


def _whole(pack: PackFile | None, log: ProblemLog) -> PackFile:
    if pack is None or log.problems:
        raise PackRefused(log.file, log.sorted())
    return pack


def _read(item: YamlItem | None, log: ProblemLog, *, pictures: bool) -> PackFile | None:
    """Build the pack from these items; problems go to the log."""
    if item is None:
        return None
    root = Cursor(item, "", log).keys(*REQUIRED, optional=OPTIONAL)
    if not isinstance(item.value, dict):
        return None
    documents = read_documents(root.at("documents"))
    schemes = Schemes.at(root.at("points"))
    kinds = {key: read_wording(place, 60) for key, place in root.at("evidence_types").entries().items()}
    places = root.at("institutions").items(1)
    codes = [str(place.at("code").plain()) for place in places]
    programme = read_programme(root, documents, codes)
    context = Context(documents, [project.code for project in programme.projects], kinds, codes, schemes, pictures)
    read = [read_institution(place, order, context) for order, place in enumerate(places, 1)]
    checklists = read_checklists(root.at("checklists"), documents, pictures=pictures)
    everyday = root.at("everyday").choices(codes) if root.at("everyday").given else ()
    essential = _read_essential(root, read)
    check_whole(root, places)
    organization = schemes.organization.scheme()
    member = schemes.member.scheme()
    head = _head(root, documents)
    if log.problems or organization is None or member is None:
        return None
    content = root.mapping()
    return PackFile(
        **head,
        programme=link_requirements(programme, read),
        documents=documents,
        checklists=checklists,
        organization_scheme=organization,
        member_scheme=member,
        institutions=_combined_both_ways(read),
        everyday=everyday,
        essential=essential,
        content=content,
        sha256=calculate_digest(content),
    )


def _read_essential(root: Cursor, rules: Sequence[InstitutionRule]) -> tuple[str, ...]:
    """Read the essential requirements. By default they are the usual ones: by code in a supplied pack, else by name."""
    if root.at("essential").given:
        return root.at("essential").choices([rule.code for rule in rules], 0)
    if root.at("pack").plain() in SUPPLIED_CODES:
        return tuple(rule.code for rule in rules if rule.code in USUAL_ESSENTIALS)
    return tuple(rule.code for rule in rules if rule.name.zh in USUAL_ESSENTIALS.values())


def _head(root: Cursor, documents: Documents) -> dict[str, Any]:
    """Read the general fields of the pack."""
    note = root.at("note")
    until = root.at("valid_to")
    visits = root.at("visits")
    supervision = root.at("supervision")
    return {
        "code": root.at("pack").text(40),
        "version": root.at("version").whole(1, 10_000),
        "valid_from": read_day(root.at("valid_from")),
        "valid_to": read_day(until) if until.given else None,
        "title": read_wording(root.at("title"), 120),
        "note": read_wording(note, 2000) if note.given else None,
        "categories": read_categories(root.at("categories"), documents),
        "themes": read_themes(root.at("themes")),
        "lights": read_lights(root.at("lights"), documents),
        "visits": read_visit_rule(visits, documents) if visits.given else None,
        "supervision": read_supervision_rule(supervision, documents) if supervision.given else None,
        "rectification": read_rectification(root.at("rectification"), documents),
        "oddities": read_anomaly_rule(root.at("oddities"), documents),
    }


def _combined_both_ways(rules: list[InstitutionRule]) -> tuple[InstitutionRule, ...]:
    """Make combinations of institutions hold in both directions, even when only one names the other."""
    return tuple(
        replace(
            rule,
            combines_with=rule.combines_with | {other.code for other in rules if rule.code in other.combines_with},
        )
        for rule in rules
    )


def calculate_digest(content: Mapping[str, Any]) -> str:
    """SHA-256 of the content, its keys sorted."""
    rules = {name: value for name, value in content.items() if name not in FORM_KEYS}
    if rules.get("pack") in SUPPLIED_CODES and rules.get("essential") == list(USUAL_ESSENTIALS):
        del rules["essential"]  # It states the default, so a version that was stored without it is the same version.
    return hashlib.sha256(json.dumps(rules, ensure_ascii=False, sort_keys=True).encode()).hexdigest()


def format_pack_file(content: Mapping[str, Any]) -> str:
    """Format the text of a pack file; read again it has the same digest."""
    return format_yaml(content, _ORDER)


def format_yaml(content: Mapping[str, Any], keys: Sequence[str]) -> str:
    """Format plain content as YAML. Storage does not keep the order of keys; those not listed come last."""
    places = {key: place for place, key in enumerate(keys)}

    def ordered(value: Any) -> Any:
        if isinstance(value, Mapping):
            return {
                key: ordered(value[key]) for key in sorted(value, key=lambda key: (places.get(key, len(places)), key))
            }
        return [ordered(each) for each in value] if isinstance(value, list | tuple) else value

    return yaml.safe_dump(
        ordered(content), allow_unicode=True, sort_keys=False, width=120, default_flow_style=None, indent=2
    )
