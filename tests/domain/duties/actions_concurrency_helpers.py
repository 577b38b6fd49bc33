"""What test_actions_concurrency.py shares with other test files."""

from collections.abc import Callable
from threading import Barrier, Thread

from django.db import connection

from taizhang.kernel.errors import Refused


def at_once(*acts: Callable[[], object]) -> list[object]:
    """What acts started at one moment answered, or the codes of their refusals."""
    start = Barrier(len(acts))
    heard = []

    def run(act: Callable[[], object]) -> None:
        start.wait()
        try:
            heard.append(act())
        except Refused as refusal:
            heard.append(refusal.code)
        finally:
            connection.close()

    threads = [Thread(target=run, args=(act,)) for act in acts]
    for thread in threads:
        thread.start()
    for thread in threads:
        thread.join(30)
    return heard
