"""Make a child process run the same code as its parent."""

import os
from collections.abc import Mapping
from pathlib import Path

IMPORT_ROOT = str(Path(__file__).resolve().parents[3])


def pin_imports(environment: Mapping[str, str]) -> dict[str, str]:
    """Return `environment` such that Python imports this copy of the package.

    By itself, `python -m` prefers a copy in the current folder, and otherwise takes the installed one.
    """
    paths = filter(None, [IMPORT_ROOT, *environment.get("PYTHONPATH", "").split(os.pathsep)])
    return {**environment, "PYTHONSAFEPATH": "1", "PYTHONPATH": os.pathsep.join(dict.fromkeys(paths))}
