"""Refuse assignments that join several statements, such as `a, b = f(), g()`. `./dev check` runs this module."""

import ast
import sys

from tests.support.sources import ROOT, list_sources

FOLDERS = ("taizhang", "bench", "bundle", "development", "tests")


def find_joined_assignments(source: str) -> list[int]:
    """Return the numbers of the lines on which such an assignment begins."""
    assignments = (node for node in ast.walk(ast.parse(source)) if isinstance(node, ast.Assign))
    return sorted(node.lineno for node in assignments if _is_joined(node))


def _is_joined(assignment: ast.Assign) -> bool:
    """Tell whether it assigns several values. Unpacking one value, or exchanging two, is a single statement."""
    value = assignment.value
    if not isinstance(value, ast.Tuple | ast.List):
        return False
    targets = [target for target in assignment.targets if isinstance(target, ast.Tuple | ast.List)]
    return any(_list_parts(target) != _list_parts(value) for target in targets)


def _list_parts(node: ast.Tuple | ast.List) -> list[str]:
    return sorted(ast.unparse(part) for part in node.elts)


def main() -> int:
    """Print every joined assignment of the project, and return 1 if there is one."""
    paths = [ROOT / "dev", *(path for folder in FOLDERS for path in list_sources(ROOT / folder, ".py"))]
    places = [
        f"{path.relative_to(ROOT)}:{line}"
        for path in paths
        for line in find_joined_assignments(path.read_text("utf-8"))
    ]
    for place in places:
        print(f"{place}: Write one assignment on each line.")
    return int(bool(places))


if __name__ == "__main__":
    sys.exit(main())
