"""Search the help: its topics, its pages of rules, and the requirements of the district's rule pack."""

from collections.abc import Iterable
from functools import cache
from typing import NamedTuple

from django.urls import reverse
from django.utils.text import Truncator
from django.utils.translation import gettext

from taizhang.core.language import active_language, in_words, join_sentences
from taizhang.domain.duties.packfile.definitions import RequirementRule
from taizhang.kernel.asking.matching import Text, rank_texts
from taizhang.kernel.asking.vocabulary import normalize
from taizhang.web.help.rules import Rule, load_rule_pages
from taizhang.web.help.topics import Topic, load_topics

MOST_HITS = 12
EXCERPT_LENGTH = 110


class Hit(NamedTuple):
    """A result of the search. `source` says where it stands, and `text` is what the search compares."""

    title: str
    url: str
    source: str
    excerpt: str
    text: Text


def search_help(question: str, requirements: Iterable[RequirementRule] = ()) -> list[Hit]:
    """Find what answers a question or contains its words, the best first."""
    hits = [*_list_hits(active_language()), *map(_describe_requirement, requirements)]
    return [hits[position] for position in rank_texts(question, [hit.text for hit in hits])[:MOST_HITS]]


@cache
def _list_hits(language: str) -> list[Hit]:
    """Describe all rules and topics in the active language. `language` is only the key of the cache."""
    rules = [rule for page in load_rule_pages().values() for rule in page]
    return [*map(_describe_rule, rules), *map(_describe_topic, load_topics())]


def _describe_rule(rule: Rule) -> Hit:
    source = rule.page_title if rule.anchor else gettext("Rules of the work")
    return _build_hit(rule.title, rule.url, source, rule.html.striptags(), also=rule.page_title)


def _describe_topic(topic: Topic) -> Hit:
    question, *body = (text.plain() for text in topic.texts())
    return _build_hit(question, topic.url, gettext("Questions"), join_sentences(*body))


def _describe_requirement(requirement: RequirementRule) -> Hit:
    return _build_hit(
        in_words(requirement.name),
        reverse("help:institution", args=[requirement.code]),
        gettext("Requirements"),
        join_sentences(in_words(requirement.rule), in_words(requirement.example)),
        also=f"{requirement.code} {in_words(requirement.short)}",
    )


def _build_hit(title: str, url: str, source: str, body: str, also: str = "") -> Hit:
    """Build a hit whose heading also contains the words `also`."""
    text = Text(normalize(f"{title} {also}"), normalize(body))
    return Hit(title, url, source, Truncator(body).chars(EXCERPT_LENGTH), text)
