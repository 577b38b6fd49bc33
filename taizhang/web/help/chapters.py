"""Load the chapters by which the help and the manuals arrange topics and pages of rules."""

from functools import cache
from pathlib import Path
from typing import NamedTuple

from taizhang.core.rule_files.yaml_files import load_yaml
from taizhang.web.help.topics import HelpText

FILE = Path(__file__).with_name("chapters.yaml")


class Outline(NamedTuple):
    """A chapter's title, the codes of its topics, and the paths of its pages of rules."""

    title: HelpText
    topics: list[str]
    rules: list[str]


@cache
def load_chapters() -> list[Outline]:
    """Load the chapters in reading order."""
    return [Outline(HelpText.read(entry["title"]), entry["topics"], entry["rules"]) for entry in load_yaml(FILE)]
