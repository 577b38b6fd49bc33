"""Prepared statements for the busiest requests: Django writes their SQL once, and PostgreSQL plans it once.

See docs/developing/prepared-statements.md.
"""

from taizhang.core.statements.arguments import Keys, bind_keys, bind_moment, bind_text
from taizhang.core.statements.statement import (
    Statement,
    as_statement,
    fetch_each,
    fetch_each_as_dicts,
    prepare,
    prepare_all,
)

__all__ = [
    "Keys",
    "Statement",
    "as_statement",
    "bind_keys",
    "bind_moment",
    "bind_text",
    "fetch_each",
    "fetch_each_as_dicts",
    "prepare",
    "prepare_all",
]
