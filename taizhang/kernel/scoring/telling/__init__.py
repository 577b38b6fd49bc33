"""Telling: a score, a grade, a way to a better one and the rule of a node, as sentences; Chinese and English."""

from taizhang.kernel.scoring.telling.grades import graded, kind, rule, way
from taizhang.kernel.scoring.telling.sentences import sentence
from taizhang.kernel.scoring.telling.summaries import summarize

__all__ = ["graded", "kind", "rule", "sentence", "summarize", "way"]
