"""Choose the language of `./dev`, and translate its messages."""

import json
import os
from pathlib import Path

CATALOGUE = Path(__file__).with_name("chinese.json")
LOCALE_VARIABLES = ("LC_ALL", "LC_MESSAGES", "LANG")


class Stop(Exception):
    """Raised when a command of `./dev` cannot continue. The message says what would help."""


def is_chinese() -> bool:
    """Check whether TAIZHANG_LANGUAGE, or else the locale, selects Chinese."""
    values = (os.environ.get(name) for name in ("TAIZHANG_LANGUAGE", *LOCALE_VARIABLES))
    return next(filter(None, values), "").lower().startswith("zh")


def share_language() -> None:
    """Set TAIZHANG_LANGUAGE to English if `./dev` uses English, because the product defaults to Chinese."""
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
    """Print a translated message, flushing it so that it precedes the output of later processes."""
    print(translate(message, **values), flush=True)
