"""Write docs/using/systems.md from the list of the article's systems: `python -m tools.generate.article_systems`."""

from collections.abc import Sequence
from fnmatch import fnmatchcase
from pathlib import Path
from tomllib import loads

from taizhang.web.programme.systems import System, load_systems

ROOT = Path(__file__).resolve().parents[2]
PAGE = ROOT / "docs" / "using" / "systems.md"
FIGURES = [row["id"] for row in loads((ROOT / "taizhang/packs/erqi-2018.figures.toml").read_text("utf-8"))["figure"]]
HEAD = """# Systems

This page is for readers who know the [source article](../../README.md) and want to find its subjects in Taizhang. A
*system* is one of the practices that the article describes. Each row gives its Chinese and English name, the addresses
of its pages, and the identifiers of the article's figures that Taizhang calculates for it. The last cell is empty where
Taizhang calculates no figure.

`taizhang figures` prints all figures, calculated from the records, and the page `/figures/ID/` lists the rows behind
one. For example, the article reports 5,247 political birthdays. In the demo, the roster shows them by month, and
`/figures/life.birthdays/` lists those that are counted.

This page is generated. To change it, edit `taizhang/web/programme/systems.toml` and run
`python -m tools.generate.article_systems`.

| System | Pages | Figures |
|---|---|---|
"""


def list_figures(system: System) -> list[str]:
    """List the identifiers of the article's figures that belong to `system`."""
    return [name for name in FIGURES if any(fnmatchcase(name, pattern) for pattern in system.patterns)]


def build_page() -> str:
    """Return the text of the page."""
    return HEAD + "".join(_build_row(system) for system in load_systems())


def _build_row(system: System) -> str:
    return f"| {system.chinese} {system.english} | {_mark(system.pages)} | {_mark(list_figures(system))} |\n"


def _mark(words: Sequence[str]) -> str:
    return ", ".join(f"`{word}`" for word in words)


if __name__ == "__main__":
    PAGE.write_text(build_page(), "utf-8")
