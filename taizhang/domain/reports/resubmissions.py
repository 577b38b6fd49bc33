"""Compare a report with what it was when its checker or signer sent it back.

A draft is changed in place, so its returned text is kept under the key `RETURNED` of `Report.wording`, together with
the author's reply. Signing drops it.
"""

from collections.abc import Iterator, Sequence
from difflib import SequenceMatcher
from hashlib import sha256
from itertools import takewhile
from typing import Any

from django.utils.translation import gettext, pgettext

from taizhang.domain.reports.addressing import read_addressing
from taizhang.domain.reports.models import Report
from taizhang.domain.reports.states import ReportMove
from taizhang.domain.reports.typesetting.document import Document, Paragraph, Table, plain_text, unpack_document
from taizhang.domain.reviews.resubmissions import Difference, Resubmission

RETURNED = "returned"
CONTEXT = 12  # The number of unchanged characters that are shown on each side of a change.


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
    changes = list(_compare_lines(returned["lines"], current["lines"]))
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


def _compare_lines(before: Sequence[str], after: Sequence[str]) -> Iterator[Difference]:
    label = gettext("Text")
    for tag, start, end, new_start, new_end in SequenceMatcher(None, before, after, autojunk=False).get_opcodes():
        if tag == "equal":
            continue
        old = before[start:end]
        new = after[new_start:new_end]
        pairs = zip(old, new, strict=True) if len(old) == len(new) else [("\n".join(old), "\n".join(new))]
        for pair in pairs:
            yield Difference(label, *_shorten(*pair))


def _count_common(text: str, other: str) -> int:
    """Return the length of the beginning that two texts have in common."""
    return len(list(takewhile(lambda pair: pair[0] == pair[1], zip(text, other, strict=False))))


def _shorten(before: str, after: str) -> tuple[str, str]:
    """Replace the long beginning and end that two texts have in common with an ellipsis."""
    start = max(_count_common(before, after) - CONTEXT, 0)
    end = max(_count_common(before[start:][::-1], after[start:][::-1]) - CONTEXT, 0)

    def cut(text: str) -> str:
        return ("…" if start else "") + text[start : len(text) - end] + ("…" if end else "")

    return cut(before), cut(after)
