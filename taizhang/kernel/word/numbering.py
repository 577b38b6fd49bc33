"""Count the paragraphs of Word's lists, and write the numbers that Word shows before them (ECMA-376, 17.9)."""

import re
from collections import defaultdict
from collections.abc import Mapping
from dataclasses import dataclass, replace

from taizhang.kernel.text.numerals import chinese_number
from taizhang.kernel.word.package import Element, W, read_integer, read_setting
from taizhang.kernel.word.styles import Style

LEVELS = range(9)
LAST_START = 32_767  # The highest start value that Word allows.
LONGEST_PATTERN = 40  # characters
PLACEHOLDER = re.compile(r"%([1-9])")
UNNUMBERED = {"none", "bullet"}
CHINESE_FORMATS = ("chinese", "ideograph", "japanese", "taiwanese")
CIRCLED = "①②③④⑤⑥⑦⑧⑨⑩⑪⑫⑬⑭⑮⑯⑰⑱⑲⑳"


@dataclass(frozen=True, slots=True)
class ListLevel:
    """How one level of a list is numbered."""

    format: str = "none"
    pattern: str = ""  # such as %1.%2
    start: int = 0
    restarted_by: int = len(LEVELS)  # How many of the top levels restart this one.
    style: str = ""  # The style whose paragraphs have this level.


@dataclass(slots=True)
class _List:
    """A numbered list (w:num) to which paragraphs refer. Lists with the same definition share their counters."""

    definition: int
    levels: dict[int, ListLevel]
    restarts: set[int]  # The levels that restart at their first paragraph in this list.


class Numbering:
    """A counter that calculates the list number of each paragraph of a Word file, given in document order."""

    def __init__(self, part: Element, styles: Mapping[str, Style]) -> None:
        self._lists = _read_lists(part, styles)
        self._counts: defaultdict[int, dict[int, int]] = defaultdict(dict)  # Keyed by definition and then by level.

    def count(self, style: Style, list_id: int | None, depth: int | None) -> str:
        """Advance the list counters for a paragraph, and return its label, such as “3.” or “（一）”, or "".

        Empty paragraphs must be counted too.
        """
        numbered = self._lists.get((style.list_id if list_id is None else list_id) or -1)
        if numbered is None:
            return ""
        depth = _find_depth(numbered, style) if depth is None else depth
        if depth not in numbered.levels:
            return ""
        counts = self._advance(numbered, depth)
        levels = numbered.levels
        if levels[depth].format in UNNUMBERED:
            return ""

        def write(placeholder: re.Match[str]) -> str:
            named = int(placeholder[1]) - 1
            return _write_number(levels[named].format, counts[named]) if named in levels and named <= depth else ""

        return PLACEHOLDER.sub(write, levels[depth].pattern)

    def _advance(self, numbered: _List, depth: int) -> dict[int, int]:
        """Count one more paragraph at level `depth` of a list, and return the counters of all its levels."""
        counts = self._counts[numbered.definition]
        if depth in numbered.restarts:
            numbered.restarts.remove(depth)
            counts.pop(depth, None)
        for other, level in numbered.levels.items():
            if other < depth:
                counts.setdefault(other, level.start)
            elif other == depth:
                counts[depth] = counts.get(depth, level.start - 1) + 1
            elif depth < level.restarted_by:
                counts.pop(other, None)
        return counts


def _find_depth(numbered: _List, style: Style) -> int:
    """Return the list level of a Word paragraph that does not specify one.

    Use the level that the list links to the paragraph's `style`, or else the level that the style itself sets.
    """
    linked = (depth for depth, level in numbered.levels.items() if level.style and level.style == style.numbered_by)
    return next(linked, style.level or 0)


def _read_lists(part: Element, styles: Mapping[str, Style]) -> dict[int | None, _List]:
    definitions = {
        read_integer(element.get(f"{W}abstractNumId")): element for element in part.iterchildren(f"{W}abstractNum")
    }
    levels = {key: _read_levels(element) for key, element in definitions.items()}
    links = {key: read_setting(element, "numStyleLink") for key, element in definitions.items()}
    elements = {read_integer(element.get(f"{W}numId")): element for element in part.iterchildren(f"{W}num")}
    defined_by = {key: read_integer(read_setting(element, "abstractNumId")) for key, element in elements.items()}
    lists = {}
    for list_id, definition in defined_by.items():
        link = links.get(definition)  # Such a definition only refers to the list of a style.
        linked = defined_by.get(styles[link].list_id) if link and link in styles else definition
        if linked is not None and linked in levels:
            lists[list_id] = _override(_List(linked, dict(levels[linked]), set()), elements[list_id])
    return lists


def _override(numbered: _List, element: Element) -> _List:
    """Apply a list's w:lvlOverride elements, which replace whole levels or their start values."""
    for override in element.iterchildren(f"{W}lvlOverride"):
        depth = read_integer(override.get(f"{W}ilvl"))
        if depth is None or depth not in LEVELS:
            continue
        for level in override.iterchildren(f"{W}lvl"):
            numbered.levels[depth] = _read_level(level, numbered.levels.get(depth, ListLevel()))
        start = _read_start(override, "startOverride")
        if start is not None and depth in numbered.levels:
            numbered.levels[depth] = replace(numbered.levels[depth], start=start)
            numbered.restarts.add(depth)
    return numbered


def _read_levels(definition: Element) -> dict[int, ListLevel]:
    levels = ((read_integer(level.get(f"{W}ilvl")), level) for level in definition.iterchildren(f"{W}lvl"))
    return {
        depth: _read_level(level, ListLevel("decimal"))
        for depth, level in levels
        if depth is not None and depth in LEVELS
    }


def _read_level(element: Element, base: ListLevel) -> ListLevel:
    start = _read_start(element, "start")
    restarted_by = read_integer(read_setting(element, "lvlRestart"))
    pattern = read_setting(element, "lvlText")
    return ListLevel(
        read_setting(element, "numFmt") or base.format,
        base.pattern if pattern is None else pattern[:LONGEST_PATTERN],
        base.start if start is None else start,
        base.restarted_by if restarted_by is None else restarted_by,
        read_setting(element, "pStyle") or base.style,
    )


def _read_start(element: Element, name: str) -> int | None:
    start = read_integer(read_setting(element, name))
    return None if start is None else min(max(start, 0), LAST_START)


def _write_number(number_format: str, count: int) -> str:
    """Format a list counter as a letter, a circled number or a Chinese numeral, falling back to digits."""
    if number_format in {"upperLetter", "lowerLetter"} and count:
        return chr(ord("A" if number_format == "upperLetter" else "a") + (count - 1) % 26)
    if number_format.startswith("decimalEnclosedCircle") and 0 < count <= len(CIRCLED):
        return CIRCLED[count - 1]
    if number_format.startswith(CHINESE_FORMATS) and count:
        return chinese_number(count)
    return str(count)
