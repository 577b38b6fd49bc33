"""The crawl reaches every function that writes a workbook, so that no export escapes the other checks."""

import ast
from collections.abc import Iterator

from tests.everywhere.crawls.exports.crawl import PACKAGE

WRITERS = {"render_list", "workbook_response", "write_workbook", "create_workbook", "writer", "DictWriter"}
# Functions that call a writer, but have no headings of their own, or whose headings another test lists.
EXEMPT = {
    "domain/archives/building.py: _pack_folders",  # tests/domain/archives/test_headings.py
    "domain/archives/contents/tables.py: _write_results",  # likewise
    "web/records/paper/views.py: corrections",  # the sheets of paper:sheets, as they were filled in
    "web/registers/logs/period_table.py: _read_pasted",  # puts pasted rows back into their field
}


def check_completeness(reached: set[str]) -> Iterator[str]:
    unreached = _find_writing_functions() - reached
    for function in unreached - EXEMPT:
        yield f"Add a request that reaches {function} to tests/everywhere/crawls/exports/crawl.py."
    yield from (f"{function} needs no exemption." for function in EXEMPT - unreached)


def _find_writing_functions() -> set[str]:
    """Find the functions of the product that write a workbook or a CSV file, or show a list that can be exported."""
    functions = set()
    for path in PACKAGE.rglob("*.py"):
        source = path.read_text("utf-8")
        if not any(f"{name}(" in source for name in WRITERS):
            continue
        for node in ast.walk(ast.parse(source)):
            if isinstance(node, ast.FunctionDef) and WRITERS & _list_called_names(node):
                functions.add(f"{path.relative_to(PACKAGE)}: {node.name}")
    return functions


def _list_called_names(function: ast.FunctionDef) -> set[str]:
    return {ast.unparse(node.func).rpartition(".")[2] for node in ast.walk(function) if isinstance(node, ast.Call)}
