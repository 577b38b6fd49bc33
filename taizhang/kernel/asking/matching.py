"""Find the help texts that match a how-to question, by the pairs of characters that they share with it."""

import math
import re
from collections import Counter, defaultdict
from collections.abc import Sequence
from itertools import groupby
from typing import NamedTuple

from taizhang.kernel.asking.tokens import Token, quote_unknown
from taizhang.kernel.asking.vocabulary import SHARED, Role, normalize, split_words

ASKING, FILLERS = (
    re.compile("|".join(rf"\b{word}\b" if word.isascii() else word for word in sorted(words, key=len, reverse=True)))
    for words in (split_words(SHARED["help"]["asking"]), split_words(SHARED["help"]["fillers"]))
)
PIECE = re.compile(r"\b[a-z0-9]+\b|(?=([^\x00-\x7f]{2}))", re.ASCII)  # A Latin word, or two other characters.
HEADING_WEIGHT = 4
MOST_MISSING = 0.6  # The largest share of a question's characters that a text may lack.
# The usual constants of BM25: how soon repeating a word stops counting, and how much a long text is discounted.
SATURATION = 1.2
LENGTH_DISCOUNT = 0.6
FILLER_WEIGHT = 0.3  # The weight of a pair with a stop word. Such a word can be part of a term, as in "ask for leave".
LEAST_SHARE = 0.15  # The share of the best text's score that another text needs.


class Text(NamedTuple):
    """A normalised help text, whose `heading` contains the keywords that people use to search for it."""

    heading: str
    body: str


class TextMatch(NamedTuple):
    """A match of a help text with a question: the text's position, a weight, and the question's words that it lacks."""

    position: int
    weight: float
    missing: list[str]


def asks_how(question: str) -> bool:
    """Check whether a question asks how something is done or what it means."""
    return ASKING.search(normalize(question)) is not None


def match_texts(question: str, texts: Sequence[Text]) -> list[TextMatch]:
    """List the texts whose heading shares a word with a question, the best match first. Rare words weigh most."""
    topic = ASKING.sub(" ", normalize(question))
    pieces = _split_pieces(FILLERS.sub(" ", topic))
    shared_by_text = [_find_shared(pieces, text) for text in texts]
    text_counts = Counter(piece for shared in shared_by_text for piece in shared)
    most_missing = MOST_MISSING * len("".join(FILLERS.sub("", topic).split()))
    matches = []
    for position, (text, shared) in enumerate(zip(texts, shared_by_text, strict=True)):
        if not any(piece in text.heading for piece in shared):
            continue
        words = _cut_missing(topic, shared)
        missing = sum(len(word.text) for word in words if word.role is Role.UNKNOWN)
        if missing <= most_missing:
            matches.append(TextMatch(position, _weigh_match(text, shared, text_counts), quote_unknown(words, topic)))
    return sorted(matches, key=lambda likeness: -likeness.weight)


def rank_texts(question: str, texts: Sequence[Text]) -> list[int]:
    """List the positions of the texts that a search for `question` shows, the best first, by BM25.

    Unlike `match_texts`, which chooses an answer, it also finds a word that stands only in the body of a text.
    """
    words = normalize(question)
    pieces = _split_pieces(words)
    telling = _split_pieces(FILLERS.sub(" ", ASKING.sub(" ", words))) or pieces
    mean_length = sum(len(text.body) for text in texts) / len(texts)
    scores: dict[int, float] = defaultdict(float)
    found = set()
    for piece in sorted(pieces):
        positions = [position for position, text in enumerate(texts) if piece in text.heading or piece in text.body]
        rarity = math.log(1 + (len(texts) - len(positions) + 0.5) / (len(positions) + 0.5))
        weight = rarity if piece in telling else FILLER_WEIGHT * rarity
        for position in positions:
            scores[position] += weight * _weigh_frequency(piece, texts[position], mean_length)
        if piece in telling:
            found.update(positions)
    least = LEAST_SHARE * max(scores.values(), default=0)
    return sorted((each for each in found if scores[each] >= least), key=lambda each: (-scores[each], each))


def _weigh_frequency(piece: str, text: Text, mean_length: float) -> float:
    length = 1 - LENGTH_DISCOUNT + LENGTH_DISCOUNT * len(text.body) / mean_length
    frequency = HEADING_WEIGHT * (piece in text.heading) + text.body.count(piece) / length
    return frequency / (frequency + SATURATION)


def _split_pieces(text: str) -> set[str]:
    return {match[1] or match[0] for match in PIECE.finditer(text)}


def _find_shared(pieces: set[str], text: Text) -> set[str]:
    return {piece for piece in pieces if piece in text.heading or piece in text.body}


def _weigh_match(text: Text, shared: set[str], text_counts: Counter[str]) -> float:
    """Score how well a help text matches a question, by summing the weights of the character pairs in `shared`.

    A pair weighs more if few help texts contain it, or if it occurs in the heading.
    """
    weights = ((HEADING_WEIGHT if piece in text.heading else 1) / text_counts[piece] ** 0.5 for piece in shared)
    # Sorting makes the floating-point sum independent of the order of the set.
    total: float = sum(sorted(weights))
    return round(total, 6)


def _cut_missing(question: str, shared: set[str]) -> list[Token]:
    """Tokenise `question` into the words that a help text also has (`shared`), stop words, and the rest."""
    covered = {
        index for piece in shared for match in re.finditer(re.escape(piece), question) for index in range(*match.span())
    }
    left = "".join(" " if index in covered else character for index, character in enumerate(question))
    roles = dict.fromkeys(covered, Role.SUBJECT)
    roles |= {index: Role.FILLER for match in FILLERS.finditer(left) for index in range(*match.span())}
    runs = groupby(range(len(question)), lambda index: roles.get(index, Role.UNKNOWN))
    return [Token(word, role) for role, run in runs for word in "".join(question[index] for index in run).split()]
