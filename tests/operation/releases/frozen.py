"""The releases whose answers are recorded. See docs/developing/special-tests.md."""

import json
from collections.abc import Iterator
from pathlib import Path
from typing import NamedTuple

import yaml

from tests.operation.releases.answers import Answer, Reader, list_breaks
from tests.operation.releases.stored import STORED_RELEASES

ANSWERS = "answers.json"
HEADINGS = "export_headings.yaml"


class FrozenRelease(NamedTuple):
    """A release, the folder of its stored district, and the SHA-256 of its answers followed by its headings."""

    commit: str
    district: str
    sha256: str

    @property
    def folder(self) -> Path:
        return STORED_RELEASES / "answered" / self.commit

    def load_answers(self) -> dict[str, Answer]:
        """Load what the release answered, with the corrections of its wrong results."""
        answers = json.loads((self.folder / ANSWERS).read_text("utf-8"))
        for correction in yaml.safe_load((self.folder / "corrections.yaml").read_text("utf-8")) or ():
            assert correction["because"], f"Say why the answer to {correction['request']} was wrong."
            answers[correction["request"]][correction["what"]] = correction["now"]
        return answers

    def list_breaks(self) -> Iterator[str]:
        """Repeat the requests in the restored district, and yield each break as a line of corrections.yaml."""
        reader = Reader()
        for request, released in self.load_answers().items():
            current = reader.ask(request)
            for key in list_breaks(request, released, current):
                correction = {"request": request, "what": key, "now": current.get(key), "because": ""}
                yield f"- {json.dumps(correction, ensure_ascii=False)}  # answered/{self.commit} has {released[key]}"


FROZEN = (FrozenRelease("a2fd0ab0", "13ba70f9", "b96ea5e95eba4ccc6683e8af7567e36b6133b811d48e821bbad3a8d349ab3ef7"),)
