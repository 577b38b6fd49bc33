"""What test_actions_concurrency.py shares with other test files."""

from collections.abc import Callable
from threading import Barrier, Thread
from uuid import uuid4

from django.db import connection

from taizhang.core.actor import Actor
from taizhang.domain.records.actions.reviews import approve_records
from taizhang.domain.records.models import Activity
from taizhang.kernel.errors import Refused
from tests.support.factories.records import NEXT_DAY


def at_once(*acts: Callable[[], object]) -> list[str]:
    """Do things at the same moment; what each came to, "done" or the code of its refusal."""
    start = Barrier(len(acts))
    heard = []

    def one(act: Callable[[], object]) -> None:
        start.wait()
        try:
            act()
            heard.append("done")
        except Refused as refused:
            heard.append(refused.code)
        finally:
            connection.close()

    threads = [Thread(target=one, args=(act,)) for act in acts]
    for thread in threads:
        thread.start()
    for thread in threads:
        thread.join(30)
    return sorted(heard)


def approval(activity: Activity, name: str) -> Callable[[], object]:
    return lambda: approve_records(submission_ids=[activity.submission_id], by=Actor(name, NEXT_DAY, uuid4()))
