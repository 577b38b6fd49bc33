"""Compile Typst templates with the shipped fonts, so that PDFs look the same on every machine."""

from functools import cache
from pathlib import Path
from threading import Lock
from typing import Any

from taizhang.kernel.bundle import FONTS, find_bundle

FONT_FOLDER = Path(__file__).with_name("faces")
COMPILING = Lock()  # A Typst compiler raises an error when a second thread uses it.


def compile_template(template: str, **options: Any) -> bytes:
    """Compile a template in this folder with Typst's options. Only one thread of a process compiles at a time."""
    with COMPILING:
        content: bytes = _open_compiler(template).compile(**options)
    return content


@cache
def _open_compiler(template: str) -> Any:
    """Return the Typst compiler for a template in this folder. It is cached, because finding fonts is slow.

    The shipped fonts come first. Those of the bundle and the machine only supply missing characters, as in some names.
    """
    import typst

    bundle = find_bundle()
    folders = [FONT_FOLDER, bundle / FONTS] if bundle else [FONT_FOLDER]
    return typst.Compiler(str(Path(__file__).with_name(template)), font_paths=[str(folder) for folder in folders])
