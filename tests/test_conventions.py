"""The conventions of CONTRIBUTING.md as tests: each failure names the file and the rule."""

import ast
import re
from collections.abc import Iterator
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
from tests.support.site_routes import addresses
from tests.support.sources import list_sources

pytestmark = [pytest.mark.xdist_group("sources"), pytest.mark.slow]  # one process reads them, once
ROOT = Path(__file__).resolve().parents[1]
FOLDERS = [ROOT / name for name in ("taizhang", "bench", "bundle", "development", "tests")]
SUFFIXES = (".py", ".html", ".css", ".js")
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
    return [path for folder in FOLDERS for path in list_sources(folder, *SUFFIXES)]


def short(path: Path) -> str:
    return str(path.relative_to(ROOT))


@cache
def parse(path: Path) -> ast.Module:
    return ast.parse(path.read_text("utf-8"))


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
    sources = [path for path in files(".py") if path.is_relative_to(ROOT / "taizhang")]
    late = {short(path): list(late_constants(parse(path))) for path in sources}
    assert {name: constants for name, constants in late.items() if constants} == {}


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
    statements = [node for path in sources for node in parse(path).body if isinstance(node, ast.ImportFrom)]
    imports = {
        (node.module, name.name) for node in statements for name in node.names if (name.asname or name.name) == "_"
    }
    assert imports == {("django.utils.translation", "gettext_lazy")}
