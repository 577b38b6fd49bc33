"""Load help topics and tours from their files, in Chinese and English."""

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from functools import cache
from pathlib import Path
from typing import Any

from django.utils.translation import gettext, pgettext
from django.utils.translation import gettext_lazy as _
from django_stubs_ext import StrPromise
from markupsafe import Markup, escape

from taizhang.core.language import in_words, localized
from taizhang.core.rule_files.yaml_files import load_yaml
from taizhang.domain.access.rights import ROLES
from taizhang.domain.access.roles import Role
from taizhang.domain.orgs.kinds import DistrictWord
from taizhang.web.ui.menus.navigation import name_page

DISTRICT_PLACEHOLDER = "{district}"  # 区, 县, 市 or 旗
# Matches the label of a button or heading, such as {Hand in for review}.
LABEL = re.compile(r"\{(?!district\})([^{}]+)\}")
PLACE = re.compile(r"\[(/[^\[\]]*)\]")  # Matches the URL of a menu item, such as [/ledger/].
PARTS = re.compile(r"(\{[^{}]+\}|\[/[^\[\]]*\])")
FOLDER = Path(__file__).with_name("topics")
FILES = (
    "begin",
    "records",
    "plans",
    "gatherings",
    "duties",
    "offices",
    "programme",
    "endings",
    "years",
    "statistics",
    "cards",
    "examples",
    "dues",
    "around",
    "appraisal",
    "oddities",
    "learning",
    "sittings",
    "experts",
    "tours",
    "elections",
    "surveys",
    "banks",
    "registers",
    "administrators",
)
FILE = Path(__file__).with_name("posts.yaml")
MEMBER = "member"
START = {MEMBER: "/me/"}  # The start page of a post, if it is not the home page.


@dataclass(frozen=True, slots=True)
class HelpText:
    """The same text in Chinese and English."""

    zh: str
    en: str

    @classmethod
    def read(cls, given: Mapping[str, Any]) -> HelpText:
        """Build a help text from a YAML mapping with the keys "zh" and "en"."""
        return cls(str(given["zh"]).strip(), str(given["en"]).strip())

    def plain(self) -> str:
        """Return the help text as plain text, with its labels and page names filled in."""
        return "".join(text for text, _address in self._parts(()))

    def marked(self, posts: Iterable[Post] = ()) -> Markup:
        """Return the help text as HTML, with quoted labels in bold and page references as links.

        Each link has the name that the page has in the menu of `posts`, the reader's kinds of user.
        """
        roles = [Role(post.code) for post in posts if post.code != MEMBER]
        return Markup("").join(_render_label(text, address) for text, address in self._parts(roles))

    def labels(self) -> set[str]:
        """Return the message IDs of the button and heading labels that the help text quotes."""
        return {found for text in (self.zh, self.en) for found in LABEL.findall(text)}

    def places(self) -> set[str]:
        """Return the URLs of the pages that the help text mentions."""
        return {found for text in (self.zh, self.en) for found in PLACE.findall(text)}

    def _parts(self, roles: Sequence[Role]) -> Iterator[tuple[str, str | None]]:
        """Yield the help text's segments as (text, URL). The URL is None for plain text, and "" for a label."""
        for part in PARTS.split(localized(zh=self.zh, en=self.en)):
            if part == DISTRICT_PLACEHOLDER:
                yield in_words(DistrictWord()), None
            elif part.startswith("{"):
                yield translate_label(part[1:-1]), ""
            elif part.startswith("["):
                yield name_page(part[1:-1], roles), part[1:-1]
            elif part:
                yield part, None


def _render_label(text: str, address: str | None) -> Markup:
    if address is None:
        return escape(text)
    bold = Markup("<b>{}</b>").format(text)
    return Markup('<a href="{}">{}</a>').format(address, bold) if address else bold


@dataclass(frozen=True, slots=True)
class Topic:
    """A help topic: a question that users ask, its answer, and the steps to take."""

    code: str
    pages: tuple[str, ...]  # The URL prefixes of the pages whose help button leads to this topic.
    posts: tuple[str, ...]  # The codes of the posts whose guide and index list this topic.
    question: HelpText
    answer: HelpText
    steps: tuple[HelpText, ...]
    rules: tuple[str, ...]  # The sections of the manual that have its rules, such as "dues#assessing".

    @property
    def url(self) -> str:
        return f"/help/{self.code}/"

    def texts(self) -> tuple[HelpText, ...]:
        """Return the topic's question, answer and steps."""
        return (self.question, self.answer, *self.steps)


@cache
def load_topics() -> tuple[Topic, ...]:
    """Load all topics, in the order of the files."""
    read = (each for name in FILES for each in load_yaml(FOLDER / f"{name}.yaml"))
    return tuple(_build_topic(each) for each in read)


def get_topic(code: str) -> Topic | None:
    """Return the help topic with `code`, or None."""
    return next((topic for topic in load_topics() if topic.code == code), None)


def list_topics_for_post(post: str) -> list[Topic]:
    """List the help topics for the kind of user whose code is `post`, such as "member"."""
    return [topic for topic in load_topics() if post in topic.posts]


def find_topic_for_path(path: str) -> Topic | None:
    """Find the help topic for the page at `path`, by the longest matching prefix. "/" matches only itself."""
    matches = [
        (len(page), topic) for topic in load_topics() for page in topic.pages if path == page or _under(path, page)
    ]
    return max(matches, key=lambda pair: pair[0])[1] if matches else None


def _under(path: str, page: str) -> bool:
    return page != "/" and path.startswith(page)


def _build_topic(data: Mapping[str, Any]) -> Topic:
    return Topic(
        data["code"],
        tuple(data["pages"]),
        tuple(data["posts"]),
        HelpText.read(data["question"]),
        HelpText.read(data["answer"]),
        tuple(HelpText.read(each) for each in data.get("steps", ())),
        tuple(data.get("rules", ())),
    )


@dataclass(frozen=True, slots=True)
class Step:
    """A step of a guided tour: an element of the page, and its explanation."""

    at: str  # A CSS selector.
    text: HelpText


@dataclass(frozen=True, slots=True)
class Post:
    """A kind of user in the help, with its guided tour and the topics of its printed guide."""

    code: str  # A role's code, or "member".
    steps: tuple[Step, ...]
    first: tuple[Topic, ...]  # The topics on the first page of the guide, below the steps.
    second: tuple[Topic, ...]

    @property
    def name(self) -> StrPromise:
        """The post's display name."""
        return _("Member") if self.code == MEMBER else ROLES[Role(self.code)].name

    @property
    def prose(self) -> StrPromise:
        """A sentence on what the holder of the post does."""
        if self.code == MEMBER:
            return _(
                "Takes part in Party activities. Can see their own attendance and points, and who has "
                "viewed their information."
            )
        return ROLES[Role(self.code)].prose

    @property
    def start(self) -> str:
        """The URL of the page on which the post's guided tour begins."""
        return START.get(self.code, "/")


@cache
def load_posts() -> tuple[Post, ...]:
    """Load the posts for which the help has a tour and a guide, in the order of posts.yaml."""
    return tuple(_build_post(each) for each in load_yaml(FILE))


def _build_post(data: Mapping[str, Any]) -> Post:
    topics = {topic.code: topic for topic in load_topics()}
    return Post(
        data["code"],
        tuple(Step(step["at"], HelpText.read(step["text"])) for step in data["steps"]),
        tuple(topics[code] for code in data["first"]),
        tuple(topics[code] for code in data["second"]),
    )


def get_post(code: str) -> Post | None:
    """Return the `Post` (a kind of user in the help) with the role code `code`, or None."""
    return next((post for post in load_posts() if post.code == code), None)


def translate_label(label: str) -> str:
    """Translate a quoted message, which may begin with its context: `action|Record`."""
    context, _bar, message = label.rpartition("|")
    return pgettext(context, message) if context else gettext(message)
