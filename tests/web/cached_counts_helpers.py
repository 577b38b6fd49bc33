"""What test_cached_counts.py shares with other test files."""

import re

import pytest

ANEW = re.compile(r"[0-9a-f]{8}-[0-9a-f-]{27}|\.?[A-Za-z0-9_=:-]{40,}")  # identifiers that a form is given each time
TABLE = re.compile(r'(?:FROM|JOIN) "?([a-z]+_[a-z]+)')


@pytest.fixture
def caching(settings, request) -> dict:
    """Settings in which counts are cached, as in an installation; they are in force at first."""
    counts = {"BACKEND": "django.core.cache.backends.locmem.LocMemCache", "LOCATION": request.node.name}
    settings.CACHES = {**settings.CACHES, "counts": counts}
    return settings.CACHES


def tables_of(queries) -> set[str]:
    return {table for query in queries for table in TABLE.findall(query["sql"])}
