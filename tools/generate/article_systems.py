"""Write docs/using/systems.md from the list of the article's systems: `python -m tools.generate.article_systems`."""

from collections.abc import Sequence
from fnmatch import fnmatchcase
from pathlib import Path
from tomllib import loads

from taizhang.kernel.language import localize
from taizhang.web.programme.systems import System, load_systems

ROOT = Path(__file__).resolve().parents[2]
PAGES = {"en": ROOT / "docs/using/systems.md", "zh-hans": ROOT / "docs/using/systems.zh-CN.md"}
FIGURES = [row["id"] for row in loads((ROOT / "taizhang/packs/erqi-2018.figures.toml").read_text("utf-8"))["figure"]]
HEADS = {
    "en": """# Systems

This page is for readers who look for the practices (*systems*) of the [source article](../../README.md) in Taizhang.
`/figures/ID/` lists the rows behind a figure. The page is generated from `taizhang/web/programme/systems.toml`.

| System | Pages | Figures |
|---|---|---|
""",
    "zh-hans": """# 报道中的各项做法

本页写给想在系统中查找[报道](../../README.zh-CN.md)所列做法的读者。在 `/figures/ID/` 可查看某项数据的明细。
本页根据 `taizhang/web/programme/systems.toml` 生成。

| 做法 | 页面 | 数据 |
|---|---|---|
""",
}


def list_figures(system: System) -> list[str]:
    """List the identifiers of the article's figures that belong to `system`."""
    return [name for name in FIGURES if any(fnmatchcase(name, pattern) for pattern in system.patterns)]


def build_page(language: str) -> str:
    """Return the text of the page in one of the languages of `PAGES`."""
    return HEADS[language] + "".join(_build_row(system, language) for system in load_systems())


def _build_row(system: System, language: str) -> str:
    name = localize(language, zh=system.chinese, en=system.english)
    return f"| {name} | {_mark(system.pages)} | {_mark(list_figures(system))} |\n"


def _mark(words: Sequence[str]) -> str:
    return ", ".join(f"`{word}`" for word in words)


if __name__ == "__main__":
    for code, page in PAGES.items():
        page.write_text(build_page(code), "utf-8")
