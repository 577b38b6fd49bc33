"""The product uses Django as its documentation describes it, so that a new version of Django breaks nothing unseen."""

import ast
from collections.abc import Iterator
from pathlib import Path

import pytest
from django.core.cache.backends.filebased import FileBasedCache
from django.db.models import Model, QuerySet
from django.db.models.sql import Query

from tests.support.sources import list_sources
from tools.syntax import list_nodes

PACKAGE = Path(__file__).parents[2] / "taizhang"
OF_QUERY = frozenset(dir(Query(None)))
DOCUMENTED = frozenset({"_meta", "_state", "_base_manager", "_default_manager", "_fields"})  # the last of named tuples
PRIVATE = {
    name
    for each in (QuerySet(), Model, FileBasedCache)
    for name in dir(each)
    if name.startswith("_") and not name.endswith("__")
} - DOCUMENTED
UNDOCUMENTED = frozenset({"in_atomic_block", "sql_with_params", "get_compiler", "template_context_processors"})
MODULES = ("django.db.models.sql", "django.db.models.query_utils", "django.utils.translation.trans_real")
CLASSES = frozenset({"Col", "Ref", "ResolvedOuterRef", "Star"})
EXCUSED = {
    "config/requests/counter_cache.py: _cull",  # no setting keeps Django from listing all counters for each new one
    "core/models.py: _raw_delete",  # only refuses; nothing relies on its being called
}


def find_uses(source: str) -> Iterator[str]:
    """What a file uses of Django's insides."""
    for node in list_nodes(source):
        if not isinstance(node, ast.Attribute | ast.ClassDef | ast.ImportFrom):
            continue
        match node:
            case ast.Attribute(value=ast.Attribute(attr="query"), attr=name) if name in OF_QUERY:
                yield f"query.{name}"
            case ast.Attribute(value=ast.Name(id="self")):
                continue
            case ast.Attribute(attr=name) if name in PRIVATE or name in UNDOCUMENTED:
                yield name
            case ast.ClassDef(bases=[_, *_], body=body):
                yield from (each.name for each in body if isinstance(each, ast.FunctionDef) and each.name in PRIVATE)
            case ast.ImportFrom(module=str(module), names=names) if module.startswith("django."):
                inside = module.startswith(MODULES)
                yield from (each.name for each in names if inside or each.name in CLASSES or each.name[0] == "_")


@pytest.mark.parametrize(
    "source",
    [
        "'org_path' in rows.query.annotations",
        "from django.db.models.expressions import Col",
        "from django.db.models.sql.where import WhereNode",
        "from django.utils.translation import gettext as _, _trans",
        "rows._result_cache = []",
        "connection.in_atomic_block",
        "class Rows(QuerySet):\n    def _clone(self): ...",
    ],
)
def test_a_use_of_the_insides_is_found(source):
    assert list(find_uses(source))


def test_the_product_uses_nothing_of_the_insides():
    files = list_sources(PACKAGE, ".py")
    uses = {f"{path.relative_to(PACKAGE)}: {use}" for path in files for use in find_uses(path.read_text("utf-8"))}
    assert uses == EXCUSED
