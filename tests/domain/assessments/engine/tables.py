"""Schemes as rows, for whoever joins them with facts: a node in a period is a row that names the one above it."""

from collections.abc import Iterator
from dataclasses import dataclass, field
from typing import Any

import pyarrow as pa

from taizhang.domain.assessments.facts.table import month_range
from taizhang.kernel.periods import Period
from taizhang.kernel.scoring import Adjusted, ByCount, ByRate, ByVotes, Least, Mean, Node, Scheme, Weighted

type Listed = list[dict[str, Any]]
NUMBERS = ("full_at", "out_of", "base", "each", "per_miss", "target", "floor", "most", "most_bonus", "most_deducted")
FLAGS = ("as_is", "summed")
_WORDS = {"category", "sort", "role", "measure"}
_COLUMNS = {
    "tree": ("tree", "scheme", "category", "leads"),
    "evidence": ("scheme", "measure", "since", "until", "factor"),
    "node": ("node", "tree", "height", "sort", "above", "role", "share", *NUMBERS, *FLAGS),
    "asked": ("node", "measure", "since", "until", "worth"),
    "band": ("scheme", "grade", "least", "taken", "of", "fewest", "fewest_duties"),
    "veto": ("scheme", "grade", "measure", "since", "until"),
}


@dataclass(slots=True)
class Tables:
    """The tables of some schemes, each to be judged by in a period of a year; months are numbers."""

    year: int
    rows: dict[str, Listed] = field(default_factory=lambda: {name: [] for name in _COLUMNS})

    def add(self, scheme: Scheme, period: Period) -> None:
        """The next scheme: they are numbered as they come."""
        number = self.rows["band"][-1]["scheme"] + 1 if self.rows["band"] else 0
        for category, leads, tree in _trees(scheme):
            self.rows["tree"].append(
                {"tree": len(self.rows["tree"]), "scheme": number, "category": category, "leads": leads}
            )
            self._node(tree, period)
        for grade, band in enumerate(scheme.bands):
            taken, of = (band.share if band is not scheme.bands[-1] else None) or (None, None)  # all may have the last
            row = {"scheme": number, "grade": grade, "least": band.least, "taken": taken, "of": of}
            self.rows["band"].append({**row, "fewest": scheme.fewest, "fewest_duties": scheme.fewest_duties})
        for measure, factor in scheme.evidence.items():
            self.rows["evidence"].append(
                {"scheme": number, "measure": measure, "factor": factor} | self._months(period)
            )
        grades = [band.code for band in scheme.bands]
        for veto in scheme.vetoes:
            row = {"scheme": number, "grade": grades.index(veto.grade), "measure": veto.measure}
            self.rows["veto"].append(row | self._months(period))

    def arrow(self) -> dict[str, pa.Table]:
        """The tables by their names."""
        kinds = {
            name: pa.schema([(column, pa.string() if column in _WORDS else pa.int64()) for column in columns])
            for name, columns in _COLUMNS.items()
        }
        return {name: pa.Table.from_pylist(rows, kinds[name]) for name, rows in self.rows.items()}

    def _node(self, node: Node, period: Period, above: int | None = None, role: str = "part", share: int = 1) -> int:
        """Lists a node and all below it; answers how many steps lie below."""
        nodes = self.rows["node"]
        number = len(self.rows["node"])
        row = {"node": number, "tree": len(self.rows["tree"]) - 1, "sort": type(node).__name__}
        row |= {"above": above, "role": role, "share": share} | {name: getattr(node, name, None) for name in NUMBERS}
        row |= {name: int(getattr(node, name, False)) for name in FLAGS}
        nodes.append(row)
        for measure, worth in _read(node):
            asked = {"node": number, "measure": measure, "worth": worth}
            self.rows["asked"].append(asked | self._months(period))
        height = max((1 + self._node(part, when, number, *how) for part, when, *how in _below(node, period)), default=0)
        row["height"] = height
        return height

    def _months(self, period: Period) -> dict[str, int]:
        since, until = month_range(period, self.year)
        return {"since": since, "until": until}


def _trees(scheme: Scheme) -> Iterator[tuple[str, int | None, Node]]:
    """The trees of each category: of its committees (1) and its branches (0), or of both (None)."""
    trees = dict(scheme.trees)
    of_committees = trees.pop("committees", None)
    for category, tree in trees.items():
        yield category, 0 if of_committees else None, tree
        if of_committees:
            yield category, 1, of_committees


def _read(node: Node) -> Iterator[tuple[str, int]]:
    """The measures of a leaf, each with what one of it is worth."""
    match node:
        case ByRate() | ByCount():
            yield node.measure, 0
        case ByVotes():
            yield from node.worth


def _below(node: Node, period: Period) -> Iterator[tuple[Any, ...]]:
    """The nodes right below one, each with its period, what it is there for, and its weight."""
    match node:
        case Weighted():
            yield from ((part, period, "part", share) for share, part in node.parts)
        case Mean():
            yield from ((node.part, each) for each in node.periods(period))
        case Least():
            yield from ((part, period) for part in node.parts)
        case Adjusted():
            yield node.part, period
            yield from ((leaf, period, "bonus") for leaf in node.bonuses)
            yield from ((leaf, period, "deduction") for leaf in node.deductions)
