"""Find a Chromium for the browser tests."""

import os
import shutil
from collections.abc import Iterator
from pathlib import Path

from tools.dev import processes
from tools.dev.messages import N_
from tools.dev.system import Program

# The builds without windows come first, because they are a fifth faster.
NAMES = (
    "chromium-headless-shell",
    "chrome-headless-shell",
    "/usr/lib64/chromium-browser/headless_shell",
    "chromium",
    "chromium-browser",
    "google-chrome",
    "google-chrome-stable",
    "microsoft-edge",
    "/snap/bin/chromium",
)
OF_PLAYWRIGHT = ("chromium_headless_shell-*/*/*headless?shell", "chromium-*/*/chrome")
PACKAGES = {
    "debian": "chromium-headless-shell",
    "ubuntu": "chromium-browser",
    "fedora": "chromium-headless",
    "suse": "chromium",
    "arch": "chromium",
}
ELSEWHERE = N_("If Chromium or Chrome is installed elsewhere, set TAIZHANG_CHROMIUM to its program.")


def describe_chromium() -> Program:
    """Return the `Program` that describes how to detect and install Chromium."""
    return Program("Chromium", lambda: find_chromium() is not None, PACKAGES, [ELSEWHERE])


def find_chromium() -> "str | None":
    """Return the path of the first Chromium that starts, or None.

    Each candidate is run, because an installed one may not work. Ubuntu's, for example, may only report a missing snap.
    """
    programs = filter(None, map(shutil.which, _list_names()))
    return next((program for program in programs if not processes.capture([program, "--version"]).returncode), None)


def _list_names() -> "Iterator[str]":
    chosen = os.environ.get("TAIZHANG_CHROMIUM")
    if chosen:
        yield chosen
        return
    yield from NAMES
    folder = Path(os.environ.get("PLAYWRIGHT_BROWSERS_PATH") or Path.home() / ".cache" / "ms-playwright")
    for pattern in OF_PLAYWRIGHT:
        yield from map(str, sorted(folder.glob(pattern), reverse=True))
