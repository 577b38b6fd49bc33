"""Programs of Debian's that some tests need; `./dev test` gets them all, one test names its own."""

from pathlib import Path

import pytest


def require(package: str, file: str) -> None:
    """Fail with the line that installs a program when it is missing."""
    if not Path(file).exists():
        pytest.fail(f"This test needs {package}. Run:  apt-get install -y {package}", pytrace=False)
