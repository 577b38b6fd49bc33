"""Compare a report with what it was when its checker or signer sent it back.

A draft is changed in place, so its returned text is kept under the key `RETURNED` of `Report.wording`, together with
the author's reply. Signing drops it.
"""

from hashlib import sha256
from typing import Any

from django.utils.translation import gettext, pgettext

from taizhang.domain.reports.addressing import read_addressing
from taizhang.domain.reports.models import Report
from taizhang.domain.reports.states import ReportMove
from taizhang.domain.reports.typesetting.document import Document, Paragraph, Table, plain_text, unpack_document
from taizhang.domain.reviews.resubmissions import Difference, Resubmission

RETURNED = "returned"


def keep_returned_text(report: Report) -> None:
    """Keep a report's present text as the one that its next step sends back. The caller saves the report."""
    report.wording = {**report.wording, RETURNED: {**_read_text(report), "step": report.steps.count(), "reply": ""}}


def keep_reply(report: Report, reply: str) -> None:
    """Keep the author's reply to the return of a report. The caller saves the report."""
    report.wording = {**report.wording, RETURNED: {**report.wording[RETURNED], "reply": reply}}


def drop_returned_text(report: Report) -> None:
    """Forget the text of a report that was sent back. The caller saves the report."""
    report.wording = {key: value for key, value in report.wording.items() if key != RETURNED}


def find_resubmission(report: Report) -> Resubmission | None:
    """Return why an unsigned report was sent back and what has changed since, or None if it was not."""
    returned = report.wording.get(RETURNED)
    if returned is None:
        return None
    step = next(step for step in report.steps.all()[returned["step"] :] if step.move == ReportMove.RETURN)
    current = _read_text(report)
    changes = []
    if returned["lines"] != current["lines"]:
        changes.append(Difference(gettext("Text"), "\n".join(returned["lines"]), "\n".join(current["lines"])))
    label = pgettext("statistics", "Table")
    for digest, caption in current["tables"].items():
        if digest not in returned["tables"]:
            changes.append(Difference(label, "", caption))
    captions = set(current["tables"].values())
    changes += [Difference(label, caption, "") for caption in returned["tables"].values() if caption not in captions]
    return Resubmission(step.because, step.by_name, step.at, changes, returned["reply"])


def _read_text(report: Report) -> dict[str, Any]:
    """Return a report's lines of text, and the captions of its tables by the hashes of their cells."""
    document: Document = unpack_document(report.content)
    addressing = read_addressing(document)
    lines = [document.title, addressing.addressees]
    tables = {}
    for block in document.all_blocks:
        if isinstance(block, Paragraph):
            lines.append(block.text)
        elif isinstance(block, Table):
            cells = [block.caption, *block.heads, *(plain_text(cell) for row in block.rows for cell in row)]
            tables[sha256(repr(cells).encode()).hexdigest()] = block.caption or "、".join(block.heads)
    return {"lines": [line for line in (*lines, addressing.copies_to, addressing.signer) if line], "tables": tables}
