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
    "api": "the tests in tests/web/api/ limit the queries of its requests",
    "approvals": "`./dev bench activity_day` times approvals, and the tests in tests/domain/records/ count queries",
    "backup_restore": "`./dev bench maintenance` times a backup and a restore",
    "duties": "the tests in tests/domain/duties/ check that the queries do not grow with the district",
    "exports": "the tests in tests/web/ check that the memory does not grow with the rows",
    "ledger": "`./dev bench pages` times the ledger and the home pages",
    "microbenchmarks": "the tests in tests/kernel/ and tests/domain/duties/ make its checks",
    "random_draw": "the tests in tests/kernel/drawing/ check the draws",
}
NATION_CHECK = "the tests in tests/domain/assessments/engine/ check the scores of many organisations"
WITHOUT_EARLIER_COMMIT = ("archives", "concurrent_users", "wall")


def list_notices(names: Sequence[str], *, with_nation: bool, with_commit: bool) -> Iterator[str]:
    """Yield a sentence for each retired benchmark or option of a command."""
    for name in names:
        if name in RETIRED:
            yield f"The benchmark {name} is retired; {RETIRED[name]}."
        elif with_commit and name in WITHOUT_EARLIER_COMMIT:
            yield f"The option --against is retired for {name}; to compare, run `./dev bench {name}` at each commit."
    if with_nation:
        yield f"The option {NATION} is retired; {NATION_CHECK}."
