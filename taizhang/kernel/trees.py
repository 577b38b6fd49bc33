"""Operations on paths in the tree of organisations, where "/1/2a/3f/" is below "/1/2a/" and "/1/".

Permissions, totals and exports all select a subtree by its prefix. Paths sort bytewise (collation C), with parents
before children.
"""

import re
from collections.abc import Sequence
from posixpath import commonpath

from taizhang.kernel.errors import N_, Refused

ROOT = "/"
_LABEL = re.compile(r"[0-9A-Za-z_-]+")
_PATH = re.compile(r"/(?:[0-9A-Za-z_-]+/)*")


def child(path: str, label: str) -> str:
    """Return the path of the child ``label`` of ``path``; under ROOT it is a top node."""
    if _LABEL.fullmatch(label) is None:
        raise Refused(
            N_("“{label}” cannot be a level in a path."),
            N_("Use only letters, digits, hyphens and underscores."),
            code="trees.label",
            label=label,
        )
    return f"{_checked(path)}{label}/"


def label(path: str) -> str:
    """Return the last step of a path; empty for ROOT."""
    return _checked(path).rstrip("/").rpartition("/")[2]


def parent(path: str) -> str:
    """Return the parent path; ROOT for a top node and for ROOT itself."""
    return _checked(path).rstrip("/").rpartition("/")[0] + "/"


def above(path: str) -> tuple[str, ...]:
    """Return the ancestors of a path from the top down, without itself and without ROOT."""
    steps = _checked(path).strip("/").split("/")[:-1]
    return tuple("/" + "/".join(steps[: end + 1]) + "/" for end in range(len(steps)))


def common_ancestor(paths: Sequence[str]) -> str:
    """Return the lowest path that is or contains each of one or more paths."""
    return commonpath([_checked(path) for path in paths]).rstrip("/") + "/"


def step_below(path: str, ancestor: str) -> str:
    """Return the child of ``ancestor`` that contains or equals a path; empty if there is none."""
    return path[: path.find("/", len(ancestor)) + 1] if path != ancestor and path.startswith(ancestor) else ""


def last_step(path: str) -> str:
    """Return the last label of a path between slashes, such as "/3f/".

    Labels are unique, so this text occurs in every path at or below that node, even after it has moved.
    """
    return f"/{label(path)}/" if path != ROOT else ROOT


def rebased(path: str, ancestor: str) -> str:
    """Update an organisation's tree `path` from another day to begin with `ancestor`, an ancestor's current path.

    This matters if the ancestor has moved. A path that does not pass through that ancestor is returned unchanged.
    """
    _before, step, rest = path.partition(last_step(ancestor))
    return ancestor + rest if step else path


def depth(path: str) -> int:
    """Count the steps of a path: ROOT 0, a top node 1."""
    return _checked(path).count("/") - 1


def under(path: str, ancestor: str, *, strict: bool = False) -> bool:
    """Return whether a path is ``ancestor`` or below it; with ``strict`` only below it."""
    return _checked(path).startswith(_checked(ancestor)) and not (strict and path == ancestor)


def moved(path: str, old_prefix: str, new_prefix: str) -> str:
    """Return `path` as it is after the node at `old_prefix` moves to `new_prefix`. Other paths are unchanged.

    Refuse to move a node below itself, which would create a cycle.
    """
    if old_prefix == ROOT or under(new_prefix, old_prefix, strict=True):
        raise Refused(
            N_("{old} cannot move to {new}: an item cannot be moved below itself."),
            N_("Choose a place outside its own branch of the tree."),
            code="trees.cycle",
            old=old_prefix,
            new=new_prefix,
        )
    if not under(path, old_prefix):
        return path
    return new_prefix + path[len(old_prefix) :]


def _checked(path: str) -> str:
    if _PATH.fullmatch(path) is None:
        raise Refused(
            N_("“{path}” is not a path in the tree."),
            N_("Write it as /1/2a/3f/, with a slash at both ends."),
            code="trees.path",
            path=path,
        )
    return path
