"""Decide whether what the soak test has observed is right."""

from collections import Counter
from collections.abc import Mapping, Sequence
from typing import Any


class SoakFailure(Exception):
    """The installation has not kept a promise, or could not be started."""


def require_exactly_once(subject: str, expected: Sequence[str], stored: Sequence[str]) -> None:
    """Require that each expected item is stored once, and that nothing else is."""
    if not expected:
        raise SoakFailure(f"There are no {subject} to compare.")
    differences = {
        "lost": set(expected) - set(stored),
        "repeated": {item for item, count in Counter(stored).items() if count > 1},
        "unexpected": set(stored) - set(expected),
    }
    if faults := {fault: sorted(items) for fault, items in differences.items() if items}:
        raise SoakFailure(f"The {subject} differ: {faults}")


def require_no_failure(failures: Sequence[str]) -> None:
    if failures:
        raise SoakFailure(f"Requests have failed: {dict(Counter(failures))}")


def require_shared_limit(answers: Sequence[tuple[str, int]]) -> None:
    """Require that several machines have answered, and that only the last call was one too many."""
    machines, statuses = zip(*answers, strict=True)
    if len(set(machines)) < 2 or 429 in statuses[:-1] or statuses[-1] != 429:
        raise SoakFailure(f"The machines do not share one limit: {answers}")


def require_only_lost_end(verification: Mapping[str, Any]) -> None:
    """Require of `taizhang verify --json` that it misses the entries after the restored moment, and nothing else."""
    broken = verification["broken"]
    if not broken:
        raise SoakFailure("The witness has not noticed the restore.")
    if (broken["because"], broken["number"]) != ("missing", verification["count"] + 1) or verification["discrepancies"]:
        raise SoakFailure(f"The restored data is damaged: {verification}")
