"""Record the rows that follow a change of the tree by themselves, so that undoing the change can return them.

Unlike the rows of the change itself, they are no obstacle to its undoing: one that has changed again stays as it is.
"""

from collections.abc import Callable, Mapping
from datetime import date
from typing import NamedTuple

from taizhang.core.actor import Actor
from taizhang.core.app_hooks import RECEIVERS, Registry

type RowStates = Mapping[str, list[str]]  # The values of rows as texts, keyed by each row's ID.
type FollowerChanges = Mapping[str, Mapping[str, RowStates]]  # The states "before" and "after", keyed by follower.


class Follower(NamedTuple):
    """The functions with which an app reads its rows that may follow a change, and gives them their former states."""

    read: Callable[[date], RowStates]
    restore: Callable[[RowStates, Actor], None]


FOLLOWERS: Registry[str, Follower] = Registry(RECEIVERS)


def read_followers(on: date) -> dict[str, RowStates]:
    """Read the states of all rows that may follow a change."""
    return {name: follower.read(on) for name, follower in FOLLOWERS.items()}


def list_follower_changes(earlier: Mapping[str, RowStates], on: date) -> FollowerChanges:
    """Compare the rows with their `earlier` states, and return both states of those that have changed."""
    changes = {}
    for name, current in read_followers(on).items():
        if before := {key: state for key, state in earlier[name].items() if current.get(key, state) != state}:
            changes[name] = {"before": before, "after": {key: current[key] for key in before}}
    return changes


def restore_followers(changes: FollowerChanges, by: Actor) -> None:
    """Restore the rows that are still as `changes` left them, within the calling action."""
    for name, change in changes.items():
        current = FOLLOWERS[name].read(by.on)
        unchanged = {key: state for key, state in change["before"].items() if current.get(key) == change["after"][key]}
        FOLLOWERS[name].restore(unchanged, by)
