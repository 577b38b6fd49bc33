"""List the names and options that `./dev bench` still accepts, although their benchmarks are renamed or retired."""

from collections.abc import Iterator, Sequence

NATION = "--nation"
EARLIER_NAMES = {
    "assess": "scoring",
    "crowd": "concurrent_users",
    "drawing": "random_draw",
    "founding": "district_setup",
    "interface": "api",
    "restoring": "backup_restore",
    "streets": "wall",
}
RETIRED = {  # with the place of the check that remains
    "api": "tests/web/api/test_query_counts.py limits the queries of its requests",
    "approvals": "`./dev bench activity_day` times approvals, and tests/domain/records/test_reviews.py counts queries",
    "backup_restore": "`./dev bench maintenance` times a backup and a restore",
    "duties": "tests/domain/duties/test_issue.py checks that the queries do not grow with the district",
    "exports": "tests/web/test_exports.py checks that the memory does not grow with the rows",
    "ledger": "`./dev bench pages` times the ledger and the home pages",
    "microbenchmarks": "tests/kernel/test_stack.py and tests/domain/duties/test_packfile.py make its checks",
    "random_draw": "tests/kernel/drawing/test_tickets.py checks the draws",
}
NATION_CHECK = "tests/domain/assessments/engine/test_batch_nationwide.py checks the scores of many organisations"
WITHOUT_EARLIER_COMMIT = ("archives", "concurrent_users", "pages", "wall")


def list_notices(names: Sequence[str], *, with_nation: bool, with_commit: bool) -> Iterator[str]:
    """Yield a sentence for each retired benchmark or option of a command."""
    for name in names:
        if name in RETIRED:
            yield f"The benchmark {name} is retired; {RETIRED[name]}."
        elif with_commit and name in WITHOUT_EARLIER_COMMIT:
            yield f"The option --against is retired for {name}; to compare, run `./dev bench {name}` at each commit."
    if with_nation:
        yield f"The option {NATION} is retired; {NATION_CHECK}."
