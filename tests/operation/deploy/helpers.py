"""Constants and steps that several test files share."""

from tests.operation.deploy.sites import DEPLOY

DOCS = DEPLOY.parent / "docs"
PUBLISHED = {
    *("ballots:code", "ballots:casting", "ballots:thanks"),
    *("reviewing:panel", "reviewing:casting", "reviewing:thanks"),
    *("surveys:answering", "surveys:wishing"),
    *("exams:entrance", "exams:answering", "exams:sitting", "exams:leaving"),
    *("case_new", "case_summary", "case_receipt", "case_receipt_rating", "case_receipt_reopening"),
    *("registers:certificate_search", "registers:certificate"),
    *("help:topic", "language"),
}
ANALYZE = "/usr/bin/systemd-analyze"
PROGRAM = "/opt/taizhang/taizhang"


def read_page(name: str) -> str:
    """Return a page of docs/operating, with each continued command on one line."""
    return (DOCS / "operating" / name).read_text("utf-8").replace("\\\n", "")
