"""The conventions of CONTRIBUTING.md as tests: each failure names the file and the rule."""

import ast
import re
from functools import cache
from graphlib import TopologicalSorter
from pathlib import Path

import grimp

from taizhang.web import urls
from tests.support.sources import PACKAGE, ROOT, list_sources
from tools.generate.syntax import parse_module

WEB = PACKAGE / "web"


def short(path: Path) -> str:
    return str(path.relative_to(ROOT))


@cache
def read_sources() -> dict[Path, str]:
    """Read the modules of the package."""
    return {path: path.read_text("utf-8") for path in list_sources(PACKAGE, ".py")}


def test_the_routes_of_every_folder_of_web_are_included_once():
    folders = [".".join(path.parent.relative_to(WEB).parts) for path in WEB.glob("*/**/urls.py")]
    assert sorted(urls.FOLDERS) == sorted(folders)


def test_every_action_of_an_app_stands_under_its_actions():
    layers = [PACKAGE / layer for layer in ("config", "modules", "web", "domain")]
    sources = [path for path in read_sources() if any(map(path.is_relative_to, layers))]
    sources = [path for path in sources if "actions" not in path.relative_to(PACKAGE).with_suffix("").parts]
    assert [short(path) for path in sources if re.search(r"^@action\b", read_sources()[path], re.MULTILINE)] == []


def test_no_modules_import_each_other():
    graph = grimp.build_graph("taizhang", cache_dir=None)
    imports = {module: graph.find_modules_directly_imported_by(module) for module in graph.modules}
    assert len(list(TopologicalSorter(imports).static_order())) == len(imports)  # a circle raises CycleError


def test_the_underscore_always_translates_lazily():
    statements = [
        node for text in read_sources().values() for node in parse_module(text).body if isinstance(node, ast.ImportFrom)
    ]
    imports = {
        (node.module, name.name) for node in statements for name in node.names if (name.asname or name.name) == "_"
    }
    assert imports == {("django.utils.translation", "gettext_lazy")}
