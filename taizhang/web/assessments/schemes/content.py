"""Read and change the plain content of a scheme line by line."""

from __future__ import annotations

import copy
import re
import unicodedata
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from typing import TYPE_CHECKING, Any

from taizhang.core.cache import cached
from taizhang.core.language import localized
from taizhang.core.rule_files.yaml_syntax import Problem
from taizhang.domain.assessments import engine, facts
from taizhang.domain.assessments.members import APPRAISAL_GRADES
from taizhang.domain.assessments.schemefile.file import (
    SchemeFile,
    SchemeRefused,
    from_content,
    parse_scheme,
)
from taizhang.domain.duties.packs import find_pack_or_first
from taizhang.kernel.errors import N_, Refused
from taizhang.kernel.periods import Period
from taizhang.kernel.scoring import Scheme
from taizhang.kernel.scoring.scheme import COMMITTEES

if TYPE_CHECKING:
    from taizhang.domain.assessments.engine.batch import Scores
    from taizhang.domain.assessments.facts.table import FactTable


Content = Mapping[str, Any]
LIST_KEYS = ("weighted", "sum", "least", "bonuses", "deductions")  # keys that hold a list of parts
WEIGHED_KEYS = ("weighted", "sum")  # of those, the ones whose parts may have a weight
SINGLE_KEYS = ("mean", "adjusted")  # keys that hold one node
EDITABLE_KEYS: Mapping[str, tuple[str, ...]] = {
    "rate": ("measure", "full_at", "late"),
    "on_time": ("measure", "full_at"),
    "mark": ("measure", "full_at"),
    "count": ("measure", "per_miss", "target", "out_of", "floor"),
    "events": ("measure", "each", "most", "out_of", "base"),
    "points": ("most", "out_of"),
    "shortfall": ("measure", "line", "each", "most"),
    "excess": ("measure", "line", "each", "most"),
    "institutions": ("late",),
    "weighted": ("of", "out_of"),
    "mean": ("by",),
    "adjusted": ("most_bonus", "most_deducted", "floor", "most"),
}
VOTE_KEYS = ("good", "fairly", "fair", "poor")
_STEP = re.compile(r"(?:^|\.)([A-Za-z_:*][\w:*-]*)|\[(\d{1,3})\]")
_NUMBER = re.compile(r"[-+]?(0|[1-9][0-9]{0,17})")
ROOT_PATH = "/"


@dataclass(frozen=True, slots=True)
class SchemeLine:
    """A node of a scheme: its path, its depth, its plain content, and which of its keys can be edited.

    `identity` is made of the codes that lead to it, so it is the same in a version in which the node has moved.
    `kind` is how it gets a mark: weighted, mean, least, adjusted, institutions, use, or how a leaf is read.
    `grows` are the paths of lists below it that accept a new part.
    """

    path: str
    identity: str
    depth: int
    node: Content
    kind: str
    keys: tuple[str, ...]
    grows: tuple[str, ...] = ()
    under: str = ""  # the key of the list that holds it, from which it can be removed

    @property
    def code(self) -> str:
        """The code under which another version has the same part."""
        return str(self.node.get("code", self.node.get("use", "")))

    def name(self) -> str:
        """Return its name."""
        return named(self.node) or self.code


def named(node: Content) -> str:
    """Return the name of a node, a band, a veto or an institution in the user's language."""
    name = node.get("name")
    if not isinstance(name, Mapping):
        return str(name or "")
    chinese = str(name.get("zh") or "")
    return localized(zh=chinese, en=str(name.get("en") or chinese))


def trees(content: Content) -> Iterator[tuple[tuple[str, ...], list[SchemeLine]]]:
    """Return each tree with the categories that it judges."""
    for number, tree in enumerate(entries(content, "trees")):
        categories = tuple(str(each) for each in tree.get("categories") or tree.get("classes") or ())
        yield categories, list(list_lines(content, tree.get("tree"), f"trees[{number}].tree"))
    if COMMITTEES in content:
        yield (COMMITTEES,), list(list_lines(content, content[COMMITTEES], COMMITTEES))


def shared(content: Content) -> list[SchemeLine]:
    """List the parts that are defined once and used in several places."""
    parts = content.get("parts")
    found = parts.items() if isinstance(parts, Mapping) else ()
    return [line for name, node in found for line in list_lines(content, node, f"parts.{name}")]


def list_lines(
    content: Content, node: Any, path: str, above: SchemeLine | None = None, under: str = ""
) -> Iterator[SchemeLine]:
    """Return a node and everything below it, top down."""
    if not isinstance(node, Mapping):
        return
    kind = _kind(node)
    if kind == "use":
        node = {"name": find_part(content, str(node["use"])).get("name"), **node}
    grows = tuple(f"{path}.{key}" for key in LIST_KEYS if key in node or (kind == "adjusted" and key in LIST_KEYS[-2:]))
    keys = ("weight",) * (under in WEIGHED_KEYS) + _keys(node, kind, under)
    identity = f"{above.identity}/{node.get('code', node.get('use'))}" if above else path
    line = SchemeLine(path, identity, above.depth + 1 if above else 0, node, kind, keys, grows, under)
    yield line
    if kind == "institutions":
        yield from _institutions(content, line)
    for key in SINGLE_KEYS:
        yield from list_lines(content, node.get(key), f"{path}.{key}", line)
    for key in LIST_KEYS:
        for number, part in enumerate(entries(node, key)):
            yield from list_lines(content, part, f"{path}.{key}[{number}]", line, key)


def find_part(content: Content, name: str) -> Content:
    """Return a shared part; empty if there is none of that name."""
    parts = content.get("parts")
    found = parts.get(name) if isinstance(parts, Mapping) else None
    return found if isinstance(found, Mapping) else {}


def sourced(content: Content, node: Content) -> str:
    """Return the clause of a part and its document, as far as the scheme names them."""
    source = node.get("source")
    documents = content.get("documents")
    source_fields: Content = source if isinstance(source, Mapping) else {}
    known_documents: Content = documents if isinstance(documents, Mapping) else {}
    document = known_documents.get(str(source_fields.get("document", "")))
    title = named({"name": document.get("title")}) if isinstance(document, Mapping) else ""
    return " · ".join(
        str(each)
        for each in (node.get("clause"), title, source_fields.get("article"), source_fields.get("quote"))
        if each
    )


def entries(node: Content, key: str) -> Sequence[Content]:
    """Return the entries of a list that are nodes; skip anything else."""
    found = node.get(key)
    return [each for each in found if isinstance(each, Mapping)] if isinstance(found, list) else []


def _kind(node: Content) -> str:
    for key in ("weighted", "sum", "mean", "least", "adjusted", "institutions", "use"):
        if key in node:
            return key
    return str(node.get("read", ""))


def _keys(node: Content, kind: str, under: str) -> tuple[str, ...]:
    if kind == "votes":
        worth = node.get("worth")
        is_appraisal = isinstance(worth, Mapping) and not APPRAISAL_GRADES.keys().isdisjoint(worth)
        return tuple(f"worth.{key}" for key in (APPRAISAL_GRADES if is_appraisal else VOTE_KEYS))
    is_amount = under in LIST_KEYS[-2:]  # a bonus or a deduction has neither a full score nor a base
    return tuple(key for key in EDITABLE_KEYS.get(kind, ()) if not (is_amount and key in ("out_of", "base")))


def _institutions(content: Content, above: SchemeLine) -> Iterator[SchemeLine]:
    """Return the institutions that a node weighs: with its own weights, or those of the pack beside it."""
    own_weights = above.node["institutions"]
    pack = content.get("pack")
    listed = pack.get("institutions") if isinstance(pack, Mapping) else None
    institutions: Content = listed if isinstance(listed, Mapping) else {}
    named_ones = own_weights if isinstance(own_weights, Mapping) else institutions
    for code in named_ones:
        entry = institutions.get(code)
        identity = f"{above.identity}/{code}"
        depth = above.depth + 1
        shown = {"code": code, "name": entry.get("name") if isinstance(entry, Mapping) else code}
        if isinstance(own_weights, Mapping):
            shown["weight"] = own_weights[code]
            yield SchemeLine(f"{above.path}.institutions", identity, depth, shown, "institution", (str(code),))
        else:
            shown["weight"] = entry.get("weight") if isinstance(entry, Mapping) else None
            yield SchemeLine(f"pack.institutions.{code}", identity, depth, shown, "institution", ("weight",))


def parse_path(path: str) -> list[str | int]:
    """Split a path into its steps; refuse an invalid one."""
    found: list[str | int] = []
    end = 0
    for step in _STEP.finditer(path):
        if step.start() != end:
            break
        found.append(step[1] if step[1] is not None else int(step[2]))
        end = step.end()
    if end != len(path):
        raise refuse_unknown_path(path)
    return found


def value_at(content: Content, path: str) -> Any:
    """Return the value at a path; None if there is none."""
    found: Any = content
    for step in parse_path(path):
        try:
            found = found[step]
        except (KeyError, IndexError, TypeError):
            return None
    return found


def replace_values(content: Content, typed: Mapping[str, str]) -> dict[str, Any]:
    """Return the content with the input for some paths; an empty one is removed."""
    new = copy.deepcopy(dict(content))
    for path, text in typed.items():
        above, last = _find_parent(new, path)
        if isinstance(above, dict) and text.strip() == "":
            above.pop(last, None)
        elif isinstance(above, dict) or (isinstance(last, int) and last < len(above)):
            above[last] = parse_value(text)
    return new


def remove_entry(content: Content, path: str) -> dict[str, Any]:
    """Return the content without an entry of a list, and without the shared parts that only this entry used."""
    new = copy.deepcopy(dict(content))
    above, last = _find_parent(new, path)
    if not isinstance(above, list) or not isinstance(last, int) or last >= len(above):
        raise refuse_unknown_path(path)
    del above[last]
    while unused := set(new.get("parts") or ()) - _list_used_parts(new):
        new["parts"] = {name: part for name, part in new["parts"].items() if name not in unused}
    return new


def _list_used_parts(content: Content) -> set[str]:
    lines = [*(line for _categories, lines in trees(content) for line in lines), *shared(content)]
    return {line.code for line in lines if line.kind == "use"}


def append_entry(content: Content, path: str, entry: Content) -> dict[str, Any]:
    """Return the content with one more entry at the end of a list, which is created if missing."""
    new = copy.deepcopy(dict(content))
    above, last = _find_parent(new, path)
    if not isinstance(above, dict):
        raise refuse_unknown_path(path)
    entries = above.setdefault(str(last), [])
    if not isinstance(entries, list):
        raise refuse_unknown_path(path)
    entries.append(copy.deepcopy(dict(entry)))
    return new


def parse_value(text: str) -> int | str:
    """Convert input to its value in the file: a whole number, also in full-width digits, or else text."""
    digits = unicodedata.normalize("NFKC", text).strip()
    return int(digits) if _NUMBER.fullmatch(digits) else text.strip()


def _find_parent(content: dict[str, Any], path: str) -> tuple[Any, str | int]:
    """Return the container of a path's last step, and its key in it."""
    *way, last = parse_path(path) or [""]
    above: Any = content
    for step in way:
        try:
            above = above[step]
        except (KeyError, IndexError, TypeError):
            raise refuse_unknown_path(path) from None
    return above, last


def refuse_unknown_path(path: str) -> Refused:
    """Build the refusal of a path that the scheme does not have."""
    return Refused(
        N_("The scheme has no location “{path}”."),
        N_("Open the draft again. It has been changed elsewhere in the meantime."),
        code="schemes.place",
        path=path[:120],
    )


def list_institutions(content: Content) -> list[tuple[str, str]]:
    """List the institutions that it weighs, with their names."""
    pack = content.get("pack")
    institutions = pack.get("institutions") if isinstance(pack, Mapping) else None
    return _name_entries(institutions)


def list_own_marks(content: Content) -> list[tuple[str, str]]:
    """List the marks that it declares itself, with their names."""
    marks = content.get("marks")
    entries = marks.items() if isinstance(marks, Mapping) else ()
    return [(str(code), named({"name": name}) or str(code)) for code, name in entries]


def order_bands(content: Content) -> dict[str, Any]:
    """Return the content with its grades from the best to the worst; each ends where the one above begins."""
    bands = content.get("bands")
    if not isinstance(bands, list) or not all(isinstance(band, Mapping) for band in bands):
        return dict(content)
    if all(_points_of(band.get("from")) is not None for band in bands):
        bands = sorted(bands, key=lambda band: -(_points_of(band["from"]) or 0))
    return _drop_outdated_ends({**content, "bands": bands})


def _drop_outdated_ends(content: Content) -> dict[str, Any]:
    bands = entries(content, "bands")
    ends = [None, *(band.get("from") for band in bands)]
    fitting = (
        {key: value for key, value in band.items() if key != "below" or value == end}
        for band, end in zip(bands, ends, strict=False)
    )
    return {**content, "bands": list(fitting)}


def _points_of(value: Any) -> float | None:
    try:
        return float(value)
    except (TypeError, ValueError):
        return None


def _name_entries(value: Any) -> list[tuple[str, str]]:
    entries = value.items() if isinstance(value, Mapping) else ()
    return [(str(code), named(each) or str(code)) for code, each in entries if isinstance(each, Mapping)]


def check_draft(content: Mapping[str, Any]) -> tuple[SchemeFile | None, tuple[Problem, ...]]:
    """Return the scheme of a draft, or everything that is wrong with it."""
    try:
        return from_content(_drop_outdated_ends(content), rules=find_pack_or_first), ()
    except SchemeRefused as refused:
        return None, refused.problems


def parse_upload(text: str, name: str) -> SchemeFile:
    """Parse an uploaded scheme; refuse it with every problem and its line."""
    return parse_scheme(text, name, rules=find_pack_or_first)


@cached
def load_all_facts(year: int, on: date, live: bool, tree_on: date, measures: tuple[str, ...]) -> FactTable:
    """Load the facts of a year as known on a day, of every organisation, as far as they are needed; cached.

    Weights and lines do not affect them, so they are loaded once while a scheme is edited.
    """
    return facts.load(ROOT_PATH, year, on, live, tree_on, measures)


def score_all(scheme: Scheme, found: FactTable, period: Period) -> Scores:
    """Calculate the marks and grades of everyone by one scheme."""
    return engine.score(scheme, found, period)
