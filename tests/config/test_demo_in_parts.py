"""Until the demo has its second part, commands that read it load that part first."""

from collections.abc import Iterator
from pathlib import Path

import pytest

from taizhang.config import cli, demo
from taizhang.config.data_folder import demo_mark, incomplete_demo_mark
from taizhang.config.postgres import database
from taizhang.seeds import demo as seeds

pytestmark = pytest.mark.django_db


@pytest.fixture
def loaded(tmp_path: Path, monkeypatch: pytest.MonkeyPatch, settings) -> list[str]:
    """The parts loaded in a data folder that so far has only the first."""
    parts: list[str] = []

    def second(*, in_use: bool) -> Iterator[tuple[float, str]]:
        yield 0.0, "Registers"
        parts.append("second, in use" if in_use else "second")

    monkeypatch.setenv("TAIZHANG_HOME", str(tmp_path))
    monkeypatch.setattr(cli, "prepare", lambda *_role, **_needs: None)
    monkeypatch.setattr(database, "analyze", lambda _folder: None)
    monkeypatch.setattr(seeds, "load_second_part", second)
    settings.DEMO = True
    demo_mark(tmp_path).write_text("2018-05-31")
    incomplete_demo_mark(tmp_path).touch()
    return parts


@pytest.mark.parametrize("command", ["verify audit", "figures", "seed"])
def test_a_command_that_needs_the_whole_demo_completes_it(loaded, command, tmp_path):
    cli.main(command.split())
    assert (loaded, demo.is_incomplete(tmp_path)) == (["second, in use"], False)


def test_the_demo_accounts_are_listed_at_once(loaded):
    assert (cli.main(["demo", "people"]), loaded) == (0, [])


def test_no_figures_are_given_of_a_demo_whose_first_part_was_interrupted(loaded, tmp_path, capsys):
    demo.unfinished_mark(tmp_path).touch()
    assert cli.main(["figures"]) == 1
    said = capsys.readouterr()
    assert (said.out, "taizhang seed" in said.err, loaded) == ("", True, [])


def test_an_interrupted_second_part_is_started_again(loaded, tmp_path, monkeypatch):
    def interrupted(**_how: bool) -> None:
        raise SystemExit(143)

    started = []
    monkeypatch.setattr(demo, "start_taizhang", lambda *words, **_how: started.append(words[0]))
    with monkeypatch.context() as patch, pytest.raises(SystemExit):
        patch.setattr(seeds, "load_second_part", interrupted)
        demo.complete(tmp_path)
    demo.complete_in_background(tmp_path)
    demo.complete(tmp_path)
    demo.complete_in_background(tmp_path)
    assert started == ["seed"]
