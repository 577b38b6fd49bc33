"""Render the manual's pages for office staff, which are the only source of the rules that the help states."""

import posixpath
import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from functools import cache
from itertools import pairwise
from pathlib import Path
from urllib.parse import unquote, urlsplit

from markdown_it import MarkdownIt
from markdown_it.token import Token
from markupsafe import Markup

from taizhang.core.language import active_language, get_space, localized
from taizhang.web.help.chapters import load_chapters

PACKAGE = Path(__file__).resolve().parents[2]
# A wheel has the manual inside the package (see hatch_build.py), and a checkout beside it.
DOCS = PACKAGE / "docs" if (PACKAGE / "docs").is_dir() else PACKAGE.parent / "docs"
CHINESE = ".zh-CN"
HEADING = re.compile(r"^#+ (.+)$", re.MULTILINE)
MARKDOWN = MarkdownIt("commonmark", {"html": False}).enable("table")


@dataclass(frozen=True, slots=True)
class Rule:
    """A section of a page of rules. The page's introduction is a section too, and has no anchor."""

    page: str  # The code of the page.
    anchor: str  # That of the English heading, so that an address holds in every language.
    page_title: str
    title: str
    html: Markup

    @property
    def url(self) -> str:
        return _build_url(self.page, self.anchor)


def load_rule_pages() -> Mapping[str, Sequence[Rule]]:
    """Return the sections of each page in the active language, by the page's code, which is its file's name."""
    return _load_rule_pages(active_language())


def get_rule(reference: str) -> Rule:
    """Return the section that a reference such as "dues#assessing" names. "dues" names the introduction."""
    page, _hash, anchor = reference.partition("#")
    return {rule.anchor: rule for rule in load_rule_pages()[page]}[anchor]


def make_anchor(heading: str) -> str:
    """Return the anchor by which Markdown pages link to a heading."""
    return re.sub(r"[^\w\- ]", "", heading.lower()).replace(" ", "-")


@cache
def _load_rule_pages(language: str) -> dict[str, list[Rule]]:
    """Render all pages in the active language. `language` is only the key of the cache."""
    return {posixpath.basename(name): list(_render_sections(name)) for name in _list_names()}


def _list_names() -> list[str]:
    """List the served pages by their paths in the manual, without a suffix, such as "using/dues"."""
    return [name for chapter in load_chapters() for name in chapter.rules]


def _render_sections(name: str) -> Iterator[Rule]:
    tokens = MARKDOWN.parse(localized(zh=_read(name + CHINESE), en=_read(name)))
    for token in tokens:
        _adapt_inline(token.children or [], name)
    starts = [index for index, token in enumerate(tokens) if token.type == "heading_open"]
    for (start, end), anchor in zip(pairwise([*starts, len(tokens)]), _list_anchors(name), strict=True):
        _opening, heading, _closing, *body = tokens[start:end]
        html = Markup(MARKDOWN.renderer.render(body, MARKDOWN.options, {}))  # noqa: S704 (Markdown escapes its text.)
        yield Rule(posixpath.basename(name), anchor, tokens[1].content, heading.content, html)


def _adapt_inline(tokens: Sequence[Token], name: str) -> None:
    """Point the links of a paragraph at the help, and join its lines as the language does.

    A link to a page that the help does not serve becomes text, whose tooltip names that page's file.
    """
    tag = "a"
    for token in tokens:
        if token.type == "softbreak":
            token.type, token.content = "text", get_space()
        elif token.type == "link_open":
            link = unquote(str(token.attrs["href"]))
            url = _find_url(link, name)
            tag = token.tag = "a" if url else "span"
            token.attrs = {"href": url} if url else {"title": posixpath.basename(link)}
        elif token.type == "link_close":
            token.tag = tag


def _find_url(link: str, name: str) -> str | None:
    """Return the address for a link on the page `name`, or None if the help does not serve its target."""
    parts = urlsplit(link)
    if parts.scheme:
        return link
    file = posixpath.normpath(posixpath.join(posixpath.dirname(name), parts.path)) if parts.path else name
    target = file.removesuffix(".md").removesuffix(CHINESE)
    if target not in _list_names():
        return None
    english = _list_anchors(target)
    chinese = dict(zip(_list_anchors(target + CHINESE), english, strict=True))
    # The anchor may have been converted to traditional characters with its page.
    anchors = {localized(zh=anchor, en=anchor): same for anchor, same in chinese.items()}
    return _build_url(posixpath.basename(target), anchors.get(parts.fragment, parts.fragment))


def _list_anchors(name: str) -> list[str]:
    return ["", *map(make_anchor, HEADING.findall(_read(name))[1:])]


def _build_url(page: str, anchor: str) -> str:
    return f"/help/rules/{page}/" + (f"#{anchor}" if anchor else "")


@cache
def _read(name: str) -> str:
    return (DOCS / f"{name}.md").read_text("utf-8")
