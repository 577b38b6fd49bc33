"""Choose the language of `./dev`, and translate its messages."""

import json
import os
from pathlib import Path

CATALOGUE = Path(__file__).with_name("chinese.json")
LOCALE_VARIABLES = ("LC_ALL", "LC_MESSAGES", "LANG")


class Stop(Exception):
    """A command cannot continue; the message says what would help."""


def is_chinese() -> bool:
    """Tell whether TAIZHANG_LANGUAGE, or else the locale, asks for Chinese."""
    values = (os.environ.get(name) for name in ("TAIZHANG_LANGUAGE", *LOCALE_VARIABLES))
    return next(filter(None, values), "").lower().startswith("zh")


def share_language() -> None:
    """Make the product's commands speak the same language. By themselves they speak Chinese in most locales."""
    if not is_chinese() and not os.environ.get("TAIZHANG_LANGUAGE"):
        os.environ["TAIZHANG_LANGUAGE"] = "en"


def N_(message: str) -> str:
    """Mark a message that is translated when it is shown."""
    return message


def translate(message: str, **values: object) -> str:
    """Translate a message, and fill it with its values."""
    if is_chinese():
        message = json.loads(CATALOGUE.read_text("utf-8")).get(message, message)
    return message.format(**values)


def say(message: str, **values: object) -> None:
    """Print a translated message before any later process prints its own."""
    print(translate(message, **values), flush=True)
