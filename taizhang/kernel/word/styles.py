"""Resolve the names and list numbering of a Word file's styles, including what they inherit."""

from dataclasses import dataclass

from taizhang.kernel.word.package import Element, W, find_child, read_integer, read_setting

LONGEST_NAME = 255  # The most characters that Word allows.


@dataclass(frozen=True, slots=True)
class Style:
    """A Word style's name and list numbering.

    `numbered_by` is the ID of the style, or base style, that sets the list.
    """

    name: str = ""
    list_id: int | None = None
    level: int | None = None
    numbered_by: str = ""


def read_styles(part: Element) -> dict[str, Style]:
    """Return the styles by their identifiers, with what they inherit (ECMA-376, 17.7.4.3); "" is the default."""
    elements = {element.get(f"{W}styleId", ""): element for element in part.iterchildren(f"{W}style")}
    styles: dict[str, Style] = {}
    for identifier in elements:
        chain = _list_unresolved(identifier, elements, styles)
        for link, based_on in reversed(chain.items()):
            styles[link] = _inherit(link, elements[link], styles.get(based_on, Style()))
    defaults = (key for key, element in elements.items() if _is_default(element))
    return styles | {"": styles.get(next(defaults, ""), Style())}


def _list_unresolved(identifier: str, elements: dict[str, Element], styles: dict[str, Style]) -> dict[str, str]:
    """Map a style and its unresolved ancestors to their base styles, stopping at a resolved style or a cycle."""
    chain: dict[str, str] = {}
    while identifier in elements and identifier not in styles and identifier not in chain:
        chain[identifier] = read_setting(elements[identifier], "basedOn") or ""
        identifier = chain[identifier]
    return chain


def _inherit(identifier: str, element: Element, base: Style) -> Style:
    name = (read_setting(element, "name") or "")[:LONGEST_NAME]
    list_id, level = read_list_reference(find_child(element, "pPr"))
    level = base.level if level is None else level
    if list_id is None:
        return Style(name, base.list_id, level, base.numbered_by)
    return Style(name, list_id, level, identifier)


def _is_default(element: Element) -> bool:
    return element.get(f"{W}type") == "paragraph" and element.get(f"{W}default") in {"1", "true", "on"}


def read_list_reference(properties: Element) -> tuple[int | None, int | None]:
    """Return the list ID and level in the properties of a paragraph or style. The ID 0 means no list."""
    reference = find_child(properties, "numPr")
    return read_integer(read_setting(reference, "numId")), read_integer(read_setting(reference, "ilvl"))
