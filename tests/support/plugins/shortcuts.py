"""A pytest plugin that lets Django copy expressions and resolve addresses faster, with the same results."""

from collections.abc import Iterator
from functools import lru_cache
from typing import Any

import pytest
from django.db.models.expressions import BaseExpression, F
from django.urls import get_resolver

CACHED_ADDRESSES = 10_000


def copy_expression(expression: Any) -> Any:
    """Return what `copy.copy` would, without its detour through the protocol of pickling."""
    copied = object.__new__(type(expression))
    copied.__dict__ = state = vars(expression).copy()
    state.pop("convert_value", None)  # as `BaseExpression.__getstate__` does, since it is bound to the original
    return copied


@pytest.fixture(autouse=True, scope="session")
def copied_expressions() -> Iterator[None]:
    """Django copies each expression several times while it builds a query."""
    with pytest.MonkeyPatch.context() as patch:
        for kind in (BaseExpression, F):
            patch.setattr(kind, "copy", copy_expression)
        yield


@pytest.fixture(autouse=True)
def cached_addresses() -> None:
    """Resolve each address once. A test with routes of its own replaces the resolver, and so its cache."""
    resolver = get_resolver()
    if "resolve" not in vars(resolver):
        resolver.resolve = lru_cache(CACHED_ADDRESSES)(resolver.resolve)
