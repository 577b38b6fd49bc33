"""Arrange the help topics of a post as its manual, from the first sign-in to the end of the year."""

from functools import cache
from pathlib import Path
from typing import NamedTuple

from taizhang.core.yaml_files import load_yaml
from taizhang.web.help.topics import MEMBER, HelpText, Topic, list_topics_for_post

CHAPTERS_FILE = Path(__file__).with_name("chapters.yaml")
PICTURE_FOLDER = Path(__file__).parents[1] / "static" / "manual"  # tests/screenshots.py fills it.
POSTS_WITH_MANUAL = ("secretary", "office", "district_office", MEMBER)


class Section(NamedTuple):
    """A topic in a manual, with the static file that shows its page as this post sees it, if there is one."""

    topic: Topic
    picture: str


class Chapter(NamedTuple):
    """A chapter of one post's manual."""

    title: HelpText
    sections: list[Section]


@cache
def build_manual(post: str) -> list[Chapter]:
    """Build the chapters in which the post has topics."""
    topics = {topic.code: topic for topic in list_topics_for_post(post)}
    chapters = []
    for entry in load_yaml(CHAPTERS_FILE):
        sections = [Section(topics[code], find_picture(post, code)) for code in entry["topics"] if code in topics]
        if sections:
            chapters.append(Chapter(HelpText.read(entry["title"]), sections))
    return chapters


def find_picture(post: str, topic: str) -> str:
    """Return the name of the static file that illustrates a topic for a post, or an empty string."""
    name = f"{post}-{topic}.webp"
    return f"{PICTURE_FOLDER.name}/{name}" if (PICTURE_FOLDER / name).exists() else ""
