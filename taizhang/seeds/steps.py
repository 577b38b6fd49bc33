"""Run the steps of the demo that may be loaded while people already use it, and continued after an interruption."""

import logging
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass
from typing import Any, TypeAlias

from django.core.exceptions import ObjectDoesNotExist
from django.db import IntegrityError, OperationalError
from django.db.models import QuerySet
from psycopg.errors import DeadlockDetected

from taizhang.core.actions import action
from taizhang.core.bulk import lock_series
from taizhang.kernel.errors import Refused

log = logging.getLogger(__name__)


@dataclass(frozen=True, slots=True)
class Step:
    """Something that is created whole or not at all, and only while `result` has no rows."""

    name: str  # unique, because it also names the lock of the step
    label: str  # of the progress bar
    result: QuerySet[Any]
    create: Callable[[], object]


Stage: TypeAlias = Sequence[Sequence[Step]]  # series of steps; no series reads what another creates


def share_stages(stages: Sequence[Stage]) -> tuple[list[Step], list[Step]]:
    """List all steps for each of two processes, which begin each stage at opposite ends.

    A process waits for a step that the other has begun, and skips it. Thus neither leaves a stage before it is whole.
    """
    forwards = [step for stage in stages for series in stage for step in series]
    backwards = [step for stage in stages for series in reversed(stage) for step in series]
    return forwards, backwards


def run_steps(steps: Sequence[Step], *, in_use: bool) -> Iterator[tuple[float, str]]:
    """Create what is missing; yield before each step the share done and its label.

    In a demo that is `in_use`, a step that conflicts with what a user has done is left out, with a line in the log.
    So is a step that needs the rows of such a step.
    """
    for number, step in enumerate(steps):
        yield number / len(steps), step.label
        try:
            _run(step)
        except (Refused, IntegrityError, ObjectDoesNotExist) as conflict:
            if not in_use:
                raise
            log.warning("Left out of the demo, which was changed meanwhile: %s. %s", step.name, conflict)


def _run(step: Step) -> None:
    """Run a step as one act, which takes the lock on the audit trail only at its end; again if a user's act won."""
    while not step.result.exists():
        try:
            _create_once(step)
        except OperationalError as error:
            if not isinstance(error.__cause__, DeadlockDetected):
                raise
        else:
            return


@action
def _create_once(step: Step) -> None:
    lock_series(f"demo {step.name}")
    if not step.result.exists():  # Another process may have created it meanwhile.
        step.create()
