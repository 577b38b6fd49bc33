"""Parse modules and templates, each only once in a process. The trees are shared, so do not change them."""

import ast
from functools import cache

from jinja2 import Environment, nodes

TEMPLATES = Environment(extensions=["jinja2.ext.i18n", "jinja2.ext.do"], autoescape=True)
TEMPLATES.policies["ext.i18n.trimmed"] = True
TEMPLATES.install_null_translations(newstyle=True)


@cache
def parse_module(source: str) -> ast.Module:
    return ast.parse(source)


@cache
def list_parts(statement: ast.stmt) -> list[ast.AST]:
    """List a statement and all nodes within it."""
    return list(ast.walk(statement))


def list_nodes(source: str) -> list[ast.AST]:
    """List the nodes of all statements of a module."""
    return [node for statement in parse_module(source).body for node in list_parts(statement)]


@cache
def parse_template(source: str) -> nodes.Template:
    return TEMPLATES.parse(source)
