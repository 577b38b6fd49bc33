"""The conventions of CONTRIBUTING.md as tests: each failure names the file and the rule."""

import ast
import re
from collections.abc import Iterator
from dataclasses import dataclass
from functools import cache
from graphlib import TopologicalSorter
from itertools import dropwhile
from pathlib import Path

import grimp
import pytest
from django.apps import apps

from taizhang.domain.access.roles import Permission
from taizhang.web import urls
from taizhang.web.access.labels import PERMISSION_LABELS
from taizhang.web.ui import navigation
from taizhang.web.ui.pages import PAGES
from tests.joined_assignments import find_joined_assignments
from tests.support.site_routes import addresses
from tests.support.sources import list_sources

pytestmark = [pytest.mark.xdist_group("sources"), pytest.mark.slow]  # one process reads them, once
ROOT = Path(__file__).resolve().parents[1]
FOLDERS = [ROOT / name for name in ("taizhang", "bench", "bundle", "development", "tests")]
LINES = {".py": 500, ".html": 120, ".css": 250, ".js": 250}
FUNCTION = 40
PARAMETERS = 6
CLASS = 150
VIEW = 25
BLOCKS = ("body", "orelse", "handlers", "finalbody", "cases")
DRAWERS = {"utils", "util", "helpers", "helper", "common", "services", "service", "manager", "managers", "misc"}
WEB = ROOT / "taizhang" / "web"
# The packages of web/ that belong to no app of the domain: pages across subjects, and what all pages share.
ACROSS_SUBJECTS = {
    "api", "figures", "help", "history", "home", "kit", "me", "menu", "programme", "search", "setup", "ui", "wall",
    "settings",
    "tours",  # joins inspections with the indicators and reports above them
}  # fmt: skip

# Pages that ask nothing of whoever comes: signing in and what surrounds it.
PUBLIC = {
    "outside_sign_in", "outside_callback", "outside_wecom_domain_file",
    "setup", "language", "demo_sign_in", "feeds:feed",
    "help:index", "help:topic", "help:guide", "help:manual", "help:tour",
    "case_new", "case_receipt", "case_summary", "case_receipt_reopening", "case_receipt_rating",
    "registers:certificate_search", "registers:certificate",
    "exams:entrance", "exams:answering", "exams:sitting", "exams:leaving",
    "reports:code", "reviewing:panel", "reviewing:casting", "reviewing:thanks",
    "ballots:code", "ballots:casting", "ballots:thanks", "surveys:answering", "surveys:wishing",
    "rounds:draws", "rounds:draw", "rounds:frame", "rounds:proof", "inspections:script", "api:description",
}  # fmt: skip
# What libraries serve and we only route: each asks for a sign-in itself where it must.
ROUTED = {
    "account_inactive", "account_login", "account_logout", "account_reauthenticate", "account_change_password",
    "mfa_index", "mfa_authenticate", "mfa_reauthenticate", "mfa_activate_totp", "mfa_deactivate_totp",
    "mfa_view_recovery_codes", "mfa_generate_recovery_codes", "mfa_download_recovery_codes",
    "healthz",
}  # fmt: skip


def files(*endings: str) -> list[Path]:
    """List our own files with these endings."""
    return [path for path in list_own_files() if path.suffix in endings]


@cache
def list_own_files() -> list[Path]:
    return [path for folder in FOLDERS for path in list_sources(folder, *LINES)]


@dataclass(frozen=True, slots=True)
class Definition:
    """A class or a function of a file."""

    name: str
    lines: int  # from the name to the end, without decorators: the rows of a test's table are data
    takes: int | None = None  # parameters; None for a class
    is_page: bool = False


def short(path: Path) -> str:
    return str(path.relative_to(ROOT))


@dataclass(frozen=True, slots=True)
class Outline:
    """All that the checks need of a module, so that it is parsed only once."""

    definitions: tuple[Definition, ...]
    late_constants: tuple[str, ...]
    underscores: frozenset[tuple[str, str]]  # the modules and names that are imported as `_`


@cache
def read_outline(path: Path) -> Outline:
    module = ast.parse(path.read_text("utf-8"))
    imports = [(node.module, name) for node in module.body if isinstance(node, ast.ImportFrom) for name in node.names]
    underscores = {(source, name.name) for source, name in imports if (name.asname or name.name) == "_"}
    return Outline(tuple(map(_told, find_definitions(module))), tuple(late_constants(module)), frozenset(underscores))


def find_definitions(node: ast.AST) -> Iterator[ast.AST]:
    """Find the classes and functions at whatever depth. Expressions, which are most of a tree, hold none."""
    for block in BLOCKS:
        for statement in getattr(node, block, ()):
            if isinstance(statement, ast.FunctionDef | ast.AsyncFunctionDef | ast.ClassDef):
                yield statement
            yield from find_definitions(statement)


def definitions(path: Path) -> tuple[Definition, ...]:
    return read_outline(path).definitions


def _told(one: ast.FunctionDef | ast.AsyncFunctionDef | ast.ClassDef) -> Definition:
    lines = (one.end_lineno or one.lineno) - one.lineno + 1
    if isinstance(one, ast.ClassDef):
        return Definition(one.name, lines)
    names = [each.arg for each in (*one.args.posonlyargs, *one.args.args, *one.args.kwonlyargs)]
    takes = len([name for name in names if name not in {"self", "cls"}])
    gates = [
        each for each in one.decorator_list if isinstance(each, ast.Call) and getattr(each.func, "id", "") == "page"
    ]
    return Definition(one.name, lines, takes, bool(gates))


def functions(path: Path) -> Iterator[Definition]:
    return (one for one in definitions(path) if one.takes is not None)


def test_every_address_asks_for_a_permission_or_is_on_the_short_public_list():
    wrong = [
        one.pattern
        for one in addresses()
        if one.name not in ROUTED and (one.gate is None or (one.gate.public and one.name not in PUBLIC))
    ]
    assert wrong == []


def test_the_public_list_is_no_longer_than_it_must_be():
    names = {one.name for one in addresses()}
    assert names >= PUBLIC | ROUTED
    assert {name for name, gate in PAGES.items() if gate.public and name.startswith("taizhang.")} == {
        one.view_name for one in addresses() if one.name in PUBLIC
    }


def test_every_page_has_an_address():
    """A view that is reached by nothing is deleted."""
    reached = {one.view_name for one in addresses()}
    assert [name for name in PAGES if name.startswith("taizhang.") and name not in reached] == []


def test_every_address_has_a_name_of_its_own():
    names = [one.name for one in addresses()]
    assert [name for name in set(names) if not name or (names.count(name) > 1 and name != "gallery")] == []


def test_every_permission_is_told_in_words():
    assert set(PERMISSION_LABELS) == set(Permission)


def test_the_menu_leads_somewhere():
    fixed = {f"/{one.pattern}" for one in addresses() if one.fixed}
    assert [item.url for item in navigation.MENU if item.url not in fixed] == []


@pytest.mark.parametrize("ending", LINES)
def test_no_file_is_longer_than_its_limit(ending):
    long = {short(path): path.read_text("utf-8").count("\n") for path in files(ending)}
    assert {name: lines for name, lines in long.items() if lines > LINES[ending]} == {}


def test_no_function_is_longer_than_a_screen():
    long = {
        f"{short(path)}:{one.name}": one.lines
        for path in files(".py")
        for one in functions(path)
        if one.lines > (VIEW if one.is_page else FUNCTION)
    }
    assert long == {}


def test_no_function_takes_more_than_six_things():
    many = {
        f"{short(path)}:{one.name}": one.takes
        for path in files(".py")
        if "tests" not in path.relative_to(ROOT).parts
        for one in functions(path)
        if one.takes > PARAMETERS
    }
    assert many == {}


def test_no_class_is_longer_than_its_limit():
    long = {
        f"{short(path)}:{one.name}": one.lines
        for path in files(".py")
        for one in definitions(path)
        if one.takes is None and one.lines > CLASS
    }
    assert long == {}


def test_nothing_lies_in_a_drawer():
    """It belongs to a noun: find the noun."""
    paths = [path.relative_to(ROOT) for path in list_own_files()]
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
        known = {one.name for one in functions(factory)} if factory.exists() else set()
        if name not in known:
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
    sources = [path for path in files(".py") if path.is_relative_to(ROOT / "taizhang")]
    late = {short(path): read_outline(path).late_constants for path in sources}
    assert {name: constants for name, constants in late.items() if constants} == {}


@pytest.mark.parametrize(
    ("source", "lines"),
    [
        ("pair = 1, 2\na, b = f(), g()", [2]),
        ("def f():\n    [self.a, b] = [1, 2]", [2]),
        ("both = a, b = 1, 2", [1]),
        ("a, b = pair", []),
        ("a, b = b, a", []),
    ],
)
def test_the_check_finds_joined_assignments_but_allows_unpacking_and_exchanging(source, lines):
    assert find_joined_assignments(source) == lines


def test_every_action_of_an_app_stands_under_its_actions():
    layers = [ROOT / "taizhang" / layer for layer in ("config", "modules", "web", "domain")]
    sources = [path for path in files(".py") if any(map(path.is_relative_to, layers))]
    sources = [path for path in sources if "actions" not in (path.stem, path.parent.name)]
    assert [short(path) for path in sources if re.search(r"^@action\b", path.read_text("utf-8"), re.MULTILINE)] == []


def test_no_modules_import_each_other():
    graph = grimp.build_graph("taizhang", cache_dir=None)
    imports = {module: graph.find_modules_directly_imported_by(module) for module in graph.modules}
    assert len(list(TopologicalSorter(imports).static_order())) == len(imports)  # a circle raises CycleError


def test_the_underscore_always_translates_lazily():
    sources = [path for path in files(".py") if path.is_relative_to(ROOT / "taizhang")]
    imports = {imported for path in sources for imported in read_outline(path).underscores}
    assert imports == {("django.utils.translation", "gettext_lazy")}
