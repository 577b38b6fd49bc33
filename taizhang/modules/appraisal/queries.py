"""Find the talks of members, and explain their scores."""

from collections.abc import Iterator
from dataclasses import dataclass
from datetime import date
from typing import Any

from taizhang.core.language import active_language, in_words
from taizhang.domain.orgs.models import Membership
from taizhang.domain.records.talks import OWED_A_TALK, select_talk_status
from taizhang.kernel.scoring import Effect, Score, shown
from taizhang.kernel.scoring.telling import sentence


@dataclass(frozen=True, slots=True)
class ScoreLine:
    """One part of a score, with the sentence that explains it."""

    depth: int
    name: str
    mark: str
    reason: str


def find_talk_status(on: date) -> Any:
    """Find the members of a day, each with `has_talked` in that year, and `last_talk` and `last_talk_on`."""
    return Membership.objects.on(on).filter(OWED_A_TALK).annotate(**select_talk_status(on))


def explain(score: Score, above: Score | None = None, depth: int = 0) -> Iterator[ScoreLine]:
    """Yield a score and all its parts, from the top down."""
    name = in_words(score.node.name)
    if above and above.period != score.period:
        name = f"{name} · {in_words(score.period)}"
    sign = {Effect.BONUS: "+", Effect.DEDUCTION: "\u2212"}.get(score.effect, "")
    mark = "" if score.units is None else sign + shown(score.units)
    yield ScoreLine(depth, name, mark, sentence(score, active_language()))
    for part in score.parts:
        yield from explain(part, score, depth + 1)
