"""A value of the environment that is not understood is a sentence that names it, for every command."""

import pytest

from taizhang.config import cli, environment
from taizhang.config.data_folder import demo_mode

WRONG = [
    *(("TAIZHANG_TODAY", value) for value in ("gestern", "2018-13-01", "2018/05/31")),
    *(("TAIZHANG_IDLE_MINUTES", value) for value in ("half", "0", "-5", "1.5")),
    ("TAIZHANG_EMAIL_PORT", "smtp"),
    ("TAIZHANG_EMAIL_TLS", "tls"),
    ("TAIZHANG_LOG", "LOUD"),
]


@pytest.mark.parametrize(("name", "value"), WRONG)
def test_what_is_not_understood_is_named(name: str, value: str, monkeypatch, capsys) -> None:
    monkeypatch.setenv(name, value)
    assert cli.main(["doctor"]) == 1
    said = capsys.readouterr().err
    assert name in said and f"“{value}”" in said


@pytest.mark.parametrize(
    ("name", "value", "read", "meant"),
    [
        ("TAIZHANG_IDLE_MINUTES", " 45 ", environment.idle_minutes, 45),
        ("TAIZHANG_IDLE_MINUTES", "", environment.idle_minutes, 30),
        ("TAIZHANG_EMAIL_TLS", "STARTTLS", environment.email_tls, "starttls"),
        ("TAIZHANG_LOG", "debug", environment.log_level, "DEBUG"),
    ],
)
def test_capitals_and_blanks_do_not_matter(name: str, value: str, read, meant, monkeypatch) -> None:
    monkeypatch.setenv(name, value)
    assert read() == meant


@pytest.mark.parametrize(
    ("value", "is_on"), [("1", True), ("Yes", True), ("0", False), ("False", False), ("off ", False)]
)
def test_a_switch_is_off_however_that_is_written(value: str, is_on: bool, monkeypatch, tmp_path) -> None:
    monkeypatch.setenv("TAIZHANG_DEBUG", value)
    monkeypatch.setenv("TAIZHANG_DEMO", value)
    assert (environment.is_on("TAIZHANG_DEBUG"), demo_mode(tmp_path)) == (is_on, is_on)
