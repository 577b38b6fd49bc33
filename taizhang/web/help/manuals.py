"""Arrange the help topics for one kind of user as a manual, from the first sign-in to the end of the year."""

from collections.abc import Iterable
from functools import cache
from pathlib import Path
from typing import NamedTuple

from taizhang.web.help.chapters import load_chapters
from taizhang.web.help.topics import MEMBER, HelpText, Topic, list_topics_for_post

PICTURE_FOLDER = Path(__file__).parents[1] / "static" / "manual"  # tools/generate/screenshots.py fills it.
POSTS_WITH_MANUAL = ("secretary", "office", "district_office", MEMBER)


class Section(NamedTuple):
    """A help topic in the manual for one kind of user, with the path of its screenshot, or "" if it has none.

    `rules` refers to those of the topic's rules that no earlier section has printed.
    """

    topic: Topic
    picture: str
    rules: list[str]


class Chapter(NamedTuple):
    """A chapter of one post's manual."""

    title: HelpText
    sections: list[Section]


@cache
def build_manual(post: str) -> list[Chapter]:
    """Build the manual for the kind of user `post`, leaving out chapters that have no help topics for them."""
    printed: set[str] = set()

    def build_section(topic: Topic) -> Section:
        rules = [rule for rule in topic.rules if rule not in printed]
        printed.update(rules)
        return Section(topic, find_picture(post, topic.code), rules)

    groups = group_by_chapter(list_topics_for_post(post))
    return [Chapter(title, list(map(build_section, topics))) for title, topics in groups if title]


def group_by_chapter(topics: Iterable[Topic]) -> list[tuple[HelpText | None, list[Topic]]]:
    """Group help topics by chapter title. Topics in no chapter come last, under None."""
    remaining = {topic.code: topic for topic in topics}
    groups: list[tuple[HelpText | None, list[Topic]]] = [
        (chapter.title, [remaining.pop(code) for code in chapter.topics if code in remaining])
        for chapter in load_chapters()
    ]
    groups.append((None, list(remaining.values())))
    return [(title, members) for title, members in groups if members]


def find_picture(post: str, topic: str) -> str:
    """Return the name of the static file that illustrates a topic for a post, or an empty string."""
    name = f"{post}/{topic}.webp"
    return f"{PICTURE_FOLDER.name}/{name}" if (PICTURE_FOLDER / name).exists() else ""
