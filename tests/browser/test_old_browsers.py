"""Pages work in Chrome 109, the last one of Windows 7, and in Safari 15.4."""

import re
from pathlib import Path

import pytest

from taizhang.web.ui.assets import STYLES

PACKAGE = Path(__file__).parents[2] / "taizhang"
STATIC = PACKAGE / "web" / "static"
TEMPLATES = sorted(PACKAGE.glob("**/templates/**/*.html"))
CALCULATED_COLOUR = re.compile(r"\b(color-mix|light-dark|contrast-color|oklch|oklab|lch|lab)\(|\b(rgb|hsl)\(from ")
NEWER_STYLE = re.compile(
    rf"{CALCULATED_COLOUR.pattern}|@(container|scope|starting-style)\b|\bsubgrid\b|^\s*&|\dr?lh\b|overflow\S*: clip",
    re.M,
)
NEWER_SCRIPT = re.compile(  # but not where it is called by ?.()
    r"\b(AbortSignal\.(timeout|any)|(Object|Map)\.groupBy|Promise\.(withResolvers|try)|Array\.fromAsync|URL\.canParse)\("
    r"|\.(requestSubmit|checkVisibility|showPicker|(show|hide|toggle)Popover|toSorted|toReversed|toSpliced)\("
    r"|\b(OffscreenCanvas|CompressionStream|requestIdleCallback)\(|\(\?<[!=]|type=.importmap"
)
COLOURS = """() => Object.fromEntries([...document.querySelectorAll("html, body, body *")].flatMap((element) =>
  ["", "::selection", "::placeholder", "::-webkit-scrollbar-thumb"].flatMap((part) =>
    ["color", "background", "border", "outline", "box-shadow", "text-decoration", "fill", "stroke"].map((name) => [
      `${element.localName}.${element.getAttribute("class") ?? ""}${part} ${name}`,
      getComputedStyle(element, part).getPropertyValue(name),
    ]))))"""


def read(paths) -> str:
    return "\n".join(path.read_text("utf-8") for path in paths)


@pytest.mark.parametrize(("pattern", "files"), [(NEWER_STYLE, "css/*.css"), (NEWER_SCRIPT, "js/**/*.js")])
def test_no_style_or_script_of_ours_needs_a_newer_browser(pattern, files):
    paths = [*STATIC.glob(files), *TEMPLATES]
    assert len(paths) > len(TEMPLATES)
    assert [f"{path.name}: {use[0]}" for path in paths for use in pattern.finditer(read([path]))] == []


def build_sample() -> str:
    """Every element that templates use, and every class of Tabler that they use."""
    markup, tabler = read(TEMPLATES), read([STATIC / "vendor" / "tabler.min.css"])
    tags = set(re.findall(r"</([a-z][a-z0-9]*)>", markup)) - {"html", "head", "body", "title", "style", "script"}
    written = re.sub(r"{[{%].*?[}%]}", " ", markup)
    used = {name for names in re.findall(r'class="([^"]*)"', written) for name in names.split()}
    classes = used & set(re.findall(r"\.([a-z][\w-]*)", tabler))
    parts = [f"<{tag}>x</{tag}>" for tag in sorted(tags)] + [f'<div class="{name}">x</div>' for name in sorted(classes)]
    return (
        "".join(parts) + '<hr><input placeholder="x"><a href="#">x</a><table><caption>x</caption><tr><th>x<td>x</table>'
    )


@pytest.mark.parametrize("theme", ["light", "dark"])
def test_every_element_has_its_colours_where_none_are_calculated(page, theme):
    ours = read(STATIC / name for name in STYLES if "tabler" not in name)
    styles, sample = f"@layer tabler {{ {read([STATIC / 'vendor' / 'tabler.min.css'])} }} {ours}", build_sample()

    def measure(sheet: str) -> dict[str, str]:
        page.set_content(f'<!doctype html><html data-bs-theme="{theme}"><style>{sheet}</style><body>{sample}')
        return page.evaluate(COLOURS)

    new, old = measure(styles), measure(CALCULATED_COLOUR.sub("unknown(", styles))
    assert new["body. color"] != new["a. color"]
    assert {name: (value, old[name]) for name, value in new.items() if old[name] != value} == {}
