"""Run the programs that the build needs."""

import os
import subprocess
from pathlib import Path

REPOSITORY = Path(__file__).resolve().parents[2]


class BuildError(Exception):
    """The bundle cannot be built; the message says why."""


def run(*command: str | Path, **variables: str) -> str:
    """Run `command` in the repository's folder, with `variables` added to its environment, and return its output."""
    # The bundle's Python must neither import from this machine's folders nor write its bytecode elsewhere.
    environment = {name: value for name, value in os.environ.items() if not name.startswith("PYTHON")}
    try:
        result = subprocess.run(
            command, cwd=REPOSITORY, env=environment | variables, capture_output=True, text=True, check=False
        )
    except FileNotFoundError:
        raise BuildError(f"Building the bundle needs the program {command[0]}, which is not installed.") from None
    if result.returncode:
        raise BuildError(f"This command failed: {' '.join(map(str, command))}\n{result.stdout}{result.stderr}")
    return result.stdout
