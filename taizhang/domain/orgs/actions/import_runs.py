"""Earlier import path of taizhang.domain.imports.actions.import_runs and of `IMPORT_KINDS`.

The targets are named in strings, because they lie above this app. Only a file that keeps an earlier path may do that.
"""

from importlib import import_module
from typing import Any


def __getattr__(name: str) -> Any:
    """Return a name from the file that defines it now."""
    file = "kinds" if name in ("IMPORT_KINDS", "ImportKind") else "actions.import_runs"
    return getattr(import_module(f"taizhang.domain.imports.{file}"), name)
