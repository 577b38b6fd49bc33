"""The releases whose answers are recorded. See docs/developing/special-tests.md."""

import json
from collections.abc import Iterator, Mapping
from pathlib import Path
from typing import Any, NamedTuple

import yaml

from taizhang.domain.access.actions.keys import CreatedKey
from tests.operation.releases.answers import Answer, Reader, list_breaks
from tests.operation.releases.stored import STORED_RELEASES
from tests.operation.releases.write_samples import Sample
from tests.operation.releases.writes import list_lost_effects, send

ANSWERS = "answers.json"
HEADINGS = "export_headings.yaml"
WRITES = "writes.json"


class FrozenRelease(NamedTuple):
    """A release, the folder of its stored district, and the SHA-256 of its answers, its headings and its writes."""

    commit: str
    district: str
    sha256: str

    @property
    def folder(self) -> Path:
        return STORED_RELEASES / "answered" / self.commit

    def read_records(self) -> bytes:
        """Read what never changes. The first release has no record of its writes."""
        paths = (self.folder / name for name in (ANSWERS, HEADINGS, WRITES))
        return b"".join(path.read_bytes() for path in paths if path.exists())

    def list_breaks(self) -> Iterator[str]:
        """Repeat the read requests in the restored district, and yield each break as a line of corrections.yaml."""
        reader = Reader()
        for request, released in self._correct(self._load(ANSWERS)).items():
            current = reader.ask(request)
            for key in list_breaks(request, released, current):
                yield self._format_break(request, key, released, current)

    def list_lost_effects(self, samples: Mapping[str, Sample], keys: Mapping[str, CreatedKey]) -> Iterator[str]:
        """Do the same with the write requests."""
        for request, released in self._correct(self._load(WRITES)["requests"]).items():
            current = send(request, released, samples, keys)
            lost = list(list_lost_effects(released, current))
            for key in ["status"] if "status" in lost else lost:
                yield self._format_break(request, key, released, current)

    def _load(self, name: str) -> dict[str, Any]:
        return json.loads((self.folder / name).read_text("utf-8"))

    def _correct(self, answers: dict[str, Answer]) -> dict[str, Answer]:
        """Replace the wrong results among some answers of the release."""
        for correction in yaml.safe_load((self.folder / "corrections.yaml").read_text("utf-8")) or ():
            assert correction["because"], f"Say why the answer to {correction['request']} was wrong."
            if correction["request"] in answers:
                answers[correction["request"]][correction["what"]] = correction["now"]
        return answers

    def _format_break(self, request: str, key: str, released: Answer, current: Answer) -> str:
        correction = {"request": request, "what": key, "now": current.get(key), "because": ""}
        return f"- {json.dumps(correction, ensure_ascii=False)}  # answered/{self.commit} has {released[key]!r}"


FROZEN = (
    FrozenRelease("a2fd0ab0", "13ba70f9", "b96ea5e95eba4ccc6683e8af7567e36b6133b811d48e821bbad3a8d349ab3ef7"),
    FrozenRelease("d30b73a4", "44b4a501", "b47a9e5a8ffbadc25db8095f9867e1fbff776ed082a63bf6737266b26d73bda1"),
)
FROZEN_WRITES = FROZEN[1:]
