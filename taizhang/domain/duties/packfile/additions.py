"""Add a requirement to the content of a pack: a new one, or one that a supplied file has."""

from collections.abc import Collection, Mapping
from copy import deepcopy
from dataclasses import dataclass
from functools import cache
from itertools import count
from pathlib import Path
from typing import Any, TypedDict

from django.utils.translation import gettext, override

from taizhang.core.rule_files.yaml_syntax import ProblemLog, read_yaml
from taizhang.domain.duties.packfile.definitions import CATEGORIES
from taizhang.domain.duties.packfile.institutions import HOLDERS
from taizhang.domain.duties.packfile.pack import PackFile, PackRefused, build_pack
from taizhang.kernel.errors import N_
from taizhang.kernel.recurrence import Rhythm
from taizhang.packs import NATIONAL, REQUIREMENTS, SHIPPED

Content = Mapping[str, Any]

OWN_PREFIX = "X"  # No supplied requirement has such a code.
LANGUAGES = {"zh": "zh-hans", "en": "en"}
KEPT_YEARS = 10
FIRST_OFFSETS = {"warn": 5, "grace": 5}


class Addition(TypedDict):
    """A requirement with the parts of a pack that it refers to; `items` are the shared points, by holder."""

    institution: dict[str, Any]
    documents: dict[str, Any]
    evidence_types: dict[str, Any]
    items: dict[str, dict[str, Any]]


@dataclass(frozen=True, kw_only=True)
class NewRequirement:
    """What an office states about a requirement of its own."""

    name: str
    every: str
    levels: list[str]
    attendees: str
    has_roll: bool
    has_minutes: bool
    points: int | None
    basis: str


@cache
def load_supplied_content(path: Path) -> Content:
    """Load the plain content of a supplied file; callers must not change it."""
    log = ProblemLog(str(path), kind=PackRefused.kind)
    item = read_yaml(path, log)
    if item is None or not isinstance(content := item.plain(), dict):
        raise PackRefused(log.file, log.sorted())
    return content


@cache
def load_supplied_pack(path: Path) -> PackFile:
    """Load a supplied pack, once in a process."""
    return build_pack(load_supplied_content(path))


def list_offers(content: Content) -> dict[str, Addition]:
    """List the supplied requirements that a pack lacks, by their codes."""
    offers: dict[str, Addition] = {}
    is_supplied = content["pack"] in (path.stem for path in SHIPPED)  # Then a code means the same under a new name.
    codes = [entry["code"] for entry in content["institutions"] if is_supplied]
    for source in map(load_supplied_content, (*SHIPPED, REQUIREMENTS)):
        for institution in source["institutions"]:
            if institution["code"] not in codes and not has_requirement(content, institution["name"]["zh"]):
                offers.setdefault(institution["code"], _extract(source, institution))
    return offers


def has_requirement(content: Content, name: str) -> bool:
    """Check whether a pack has a requirement of this Chinese name or short name."""
    return any(name in (entry["name"]["zh"], entry["short"]["zh"]) for entry in content["institutions"])


def build_addition(new: NewRequirement) -> Addition:
    """Build a requirement of the office's own; it gets its code when it is added."""
    rhythm = {"every": new.every, **FIRST_OFFSETS}
    often = Rhythm.parse(rhythm).often
    document = f"basis of {new.name}"
    evidence = {"roll": True, "minutes": new.has_minutes} if new.has_roll else {"minutes": new.has_minutes}
    institution = {
        "code": "",
        "name": dict.fromkeys(LANGUAGES, new.name),
        "short": dict.fromkeys(LANGUAGES, new.name),
        "rule": {
            key: _translate(N_("{name}: {often}."))[key].format(name=new.name, often=often(key)) for key in LANGUAGES
        },
        "example": _translate(N_("Record it once after it has been held.")),
        "categories": list(CATEGORIES),
        "levels": new.levels,
        "rhythm": rhythm,
        "attendees": new.attendees,
        "asks": "roll" if new.has_roll else "nothing",
        "evidence": [
            {"type": code, "form": "record", "required": required, "keep": KEPT_YEARS}
            for code, required in evidence.items()
        ],
        "points": {"organization": {"per_event": new.points}} if new.points else {},
        "basis": [{"document": document}],
        "source": _translate(N_("Added by the office that publishes these rules.")),
        "checked": False,
    }
    types = load_supplied_content(NATIONAL)["evidence_types"]
    return Addition(
        institution=institution,
        documents={document: {"title": dict.fromkeys(LANGUAGES, new.basis), "grade": "L"}},
        evidence_types={code: types[code] for code in evidence},
        items={},
    )


def add_requirement(content: Content, addition: Addition, taken: Collection[str] = ()) -> dict[str, Any]:
    """Return the content with one more requirement, whose weight is zero, so that the sum stays 100.

    It keeps its code unless the pack has that code, or `taken` has: those that once meant something else.
    """
    result = deepcopy(dict(content))
    addition = deepcopy(addition)
    institution = addition["institution"]
    codes = [entry["code"] for entry in content["institutions"]]
    if institution["code"] in ("", *codes, *taken):
        own_codes = (f"{OWN_PREFIX}{number:02d}" for number in count(1))
        institution["code"] = next(code for code in own_codes if code not in (*codes, *taken))
    institution["weight"] = 0
    institution["combines_with"] = [code for code in institution.get("combines_with") or () if code in codes]
    projects = institution.pop("projects", ())
    if known := [project["code"] for project in content.get("projects") or ()]:
        institution["projects"] = [code for code in projects if code in known]
    result["institutions"].append(institution)
    result["documents"] = addition["documents"] | result["documents"]
    result["evidence_types"] = addition["evidence_types"] | result["evidence_types"]
    for holder, items in addition["items"].items():
        result["points"][holder]["items"] = items | (result["points"][holder].get("items") or {})
    return result


def _extract(source: Content, institution: dict[str, Any]) -> Addition:
    """Take a requirement out of a file, with what it refers to."""
    points = institution.get("points") or {}
    items = {}
    for holder in HOLDERS:
        if codes := [points[holder][key] for key in ("item", "per_miss") if key in points.get(holder, {})]:
            items[holder] = {code: source["points"][holder]["items"][code] for code in codes}
    documents = source["documents"]
    types = source["evidence_types"]
    return Addition(
        institution={"points": {}, **institution},
        documents={basis["document"]: documents[basis["document"]] for basis in institution["basis"]},
        evidence_types={evidence["type"]: types[evidence["type"]] for evidence in institution["evidence"]},
        items=items,
    )


def _translate(message: str) -> dict[str, str]:
    """Return a message in both languages of a pack."""
    wording = {}
    for key, language in LANGUAGES.items():
        with override(language):
            wording[key] = gettext(message)
    return wording
