"""The conventions of CONTRIBUTING.md as tests: each failure names the file and the rule."""

import ast
import re
from collections.abc import Iterator
from functools import cache
from graphlib import TopologicalSorter
from itertools import dropwhile
from pathlib import Path

import grimp
from django.apps import apps

from taizhang.web import urls
from tests.support.sources import PACKAGE, ROOT, list_sources
from tools.syntax import parse_module

FOLDERS = [ROOT / name for name in ("taizhang", "tools")]
SUFFIXES = (".py", ".html", ".css", ".js")
DRAWERS = {"utils", "util", "helpers", "helper", "common", "services", "service", "manager", "managers", "misc"}
WEB = PACKAGE / "web"
# The packages of web/ that belong to no app of the domain: pages across subjects, and what all pages share.
ACROSS_SUBJECTS = {
    "api", "figures", "help", "history", "home", "kit", "me", "menu", "programme", "search", "setup", "ui", "wall",
    "inbox", "reminders", "settings",
    "tours",  # joins inspections with the indicators and reports above them
}  # fmt: skip


def short(path: Path) -> str:
    return str(path.relative_to(ROOT))


@cache
def read_sources() -> dict[Path, str]:
    """Read the modules of the package."""
    return {path: path.read_text("utf-8") for path in list_sources(PACKAGE, ".py")}


def test_nothing_lies_in_a_drawer():
    """It belongs to a noun: find the noun. Only the steps that tests share are called helpers."""
    paths = [path.relative_to(ROOT) for folder in FOLDERS for path in list_sources(folder, *SUFFIXES)]
    assert [str(path) for path in paths if {path.stem, *path.parts} & DRAWERS] == []


def test_every_folder_of_web_is_named_after_a_domain_app_or_serves_all_subjects():
    """A new page goes into the folder of its subject, as a subpackage if it is large."""
    domain_apps = {path.parent.name for path in ROOT.glob("taizhang/domain/*/__init__.py")}
    folders = {path.parent.name for path in WEB.glob("*/__init__.py")}
    assert folders - domain_apps == ACROSS_SUBJECTS


def test_the_routes_of_every_folder_of_web_are_included_once():
    folders = [".".join(path.parent.relative_to(WEB).parts) for path in WEB.glob("*/**/urls.py")]
    assert sorted(urls.FOLDERS) == sorted(folders)


def test_every_model_has_a_factory():
    missing = []
    for model in apps.get_models():
        if not model.__module__.startswith("taizhang."):
            continue
        factory = ROOT / "tests" / "support" / "factories" / f"{model._meta.app_label}.py"
        name = re.sub(r"(?<!^)(?=[A-Z])", "_", model.__name__).lower()
        if not factory.exists() or f"\ndef {name}(" not in factory.read_text("utf-8"):
            missing.append(f"{model._meta.label}: tests/support/factories/{factory.name} has no {name}()")
    assert missing == []


def late_constants(module: ast.Module) -> Iterator[str]:
    """Those after the first definition."""
    definitions = ast.FunctionDef | ast.AsyncFunctionDef | ast.ClassDef
    for node in dropwhile(lambda node: not isinstance(node, definitions), module.body):
        if isinstance(node, ast.Assign | ast.AnnAssign):
            names = [name for name in ast.walk(node) if isinstance(name, ast.Name)]
            yield from (name.id for name in names if isinstance(name.ctx, ast.Store) and name.id.isupper())


def test_constants_stand_before_the_first_definition():
    late = {short(path): list(late_constants(parse_module(text))) for path, text in read_sources().items()}
    assert {name: constants for name, constants in late.items() if constants} == {}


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
