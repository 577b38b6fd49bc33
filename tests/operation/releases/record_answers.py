"""Record what a release answers about its stored district. See docs/developing/special-tests.md."""

import json
import os
import sys
from pathlib import Path

import yaml

from taizhang.config import cli
from taizhang.config.data_folder import find_data_folder
from taizhang.config.postgres.server import ensure_running
from taizhang.config.processes import run_taizhang
from tests.support.plugins.repeatable import TEST_MOMENT, clock_at


def main(folder: Path) -> None:
    """Write answers.json with one request on each line."""
    os.environ.update(TAIZHANG_TODAY="2018-05-31", TAIZHANG_DEMO="0", TAIZHANG_HOSTS="testserver")
    ensure_running(find_data_folder())
    run_taizhang("static")
    cli.prepare()
    from tests.operation.releases.answer_requests import record_answers

    with clock_at(TEST_MOMENT.timestamp()):  # Some cells depend on the time of day.
        answers = record_answers(set(yaml.safe_load((folder / "export_headings.yaml").read_text("utf-8"))))
    lines = (json.dumps({request: answer}, ensure_ascii=False)[1:-1] for request, answer in answers.items())
    (folder / "answers.json").write_text("{\n" + ",\n".join(lines) + "\n}\n", "utf-8")


if __name__ == "__main__":
    main(Path(sys.argv[1]))
