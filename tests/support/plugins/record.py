"""A pytest plugin that compares what programs see with its record in tests/releases/record, or renews that record.

Each file of the record consists of headings, with one fact on each indented line below them.
"""

import json
from collections.abc import Mapping
from dataclasses import dataclass
from difflib import unified_diff
from pathlib import Path
from typing import Any

import pytest

ROOT = Path(__file__).resolve().parents[3]
FOLDER = ROOT / "tests" / "releases" / "record"
# The reads come after the exports, whose record tells them which pages have a workbook.
RECORDING_TESTS = (
    "tests/everywhere/crawls/test_exports.py",
    "tests/operation/releases/test_answers.py",
    "tests/operation/releases/test_writes.py",
    "tests/operation/releases/test_refusal_codes.py",
)
INDENT = "  "
MAX_SHOWN_LINES = 60
ADVICE = """Programs would see something else than tests/releases/record/{name}.txt says. If that is deliberate, run

    ./dev test --renew-record

and commit the record with the change. If a program could break, add the upgrade step to CHANGELOG.md.
"""

Facts = Mapping[str, Mapping[str, Any]]  # by heading and name


@dataclass(frozen=True)
class Record:
    """The record of what programs see. While it is renewed, every comparison writes it instead."""

    folder: Path
    is_renewing: bool

    def list_headings(self, name: str) -> list[str]:
        return [line for line in self._read(name).splitlines() if not line.startswith(INDENT)]

    def compare(self, name: str, facts: Facts) -> None:
        """Fail the test if `facts` differ in any way from the file `name` of the record."""
        text = _format_facts(facts)
        if self.is_renewing:
            (self.folder / f"{name}.txt").write_text(text, "utf-8")
        elif text != (recorded := self._read(name)):
            lines = list(unified_diff(_label_lines(recorded), _label_lines(text), n=0))[2:]
            changes = [line for line in lines if not line.startswith("@@")]
            pytest.fail("\n".join([ADVICE.format(name=name), *changes[:MAX_SHOWN_LINES]]), pytrace=False)

    def _read(self, name: str) -> str:
        return (self.folder / f"{name}.txt").read_text("utf-8")


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.getgroup("taizhang").addoption(
        "--renew-record", action="store_true", help="write the record of what programs see again"
    )


def pytest_configure(config: pytest.Config) -> None:
    if config.option.renew_record and config.args_source != pytest.Config.ArgsSource.ARGS:
        config.args = [str(ROOT / path) for path in RECORDING_TESTS]


@pytest.fixture
def programs_record(pytestconfig: pytest.Config) -> Record:
    return Record(FOLDER, pytestconfig.option.renew_record)


def _format_facts(facts: Facts) -> str:
    lines = []
    for heading in sorted(facts):
        lines.append(heading)
        lines += [f"{INDENT}{name}: {json.dumps(value, ensure_ascii=False)}" for name, value in facts[heading].items()]
    return "".join(f"{line}\n" for line in lines)


def _label_lines(text: str) -> list[str]:
    """Put its heading before each fact, so that a changed line makes sense alone."""
    lines = []
    heading = ""
    for line in text.splitlines():
        if line.startswith(INDENT):
            lines.append(heading + line)
        else:
            heading = line
            lines.append(line)
    return lines
