"""Answer requests while the site is starting: a page for people, JSON for programs. Django is not loaded yet."""

import json
from base64 import b64encode
from dataclasses import dataclass
from email.message import Message
from hashlib import sha256
from html import escape
from pathlib import Path
from string import Template

from django.http.cookie import parse_cookie

from taizhang.config.messages import FOLDERS, HANT, translate_message
from taizhang.domain.access.key_secrets import read_secret
from taizhang.kernel.errors import N_

PAGE = Template(Path(__file__).with_suffix(".html").read_text("utf-8"))
SCRIPT = Path(__file__).with_suffix(".js").read_text("utf-8")
SCRIPT_HASH = b64encode(sha256(SCRIPT.encode()).digest()).decode()
REFRESH = '<noscript><meta http-equiv="refresh" content="3"></noscript>'
ALERT = '<div class="tz-alert tz-alert-wrong" role="alert"><p>{}</p></div>'
HEADERS = {
    "Retry-After": "5",
    "Cache-Control": "no-store",
    "X-Content-Type-Options": "nosniff",
    "Content-Security-Policy": (
        f"default-src 'none'; script-src 'sha256-{SCRIPT_HASH}'; style-src 'unsafe-inline'; img-src data:; "
        "connect-src 'self'; base-uri 'none'; frame-ancestors 'none'"
    ),
}
DEFAULT_LANGUAGE = "zh-hans"
LANGUAGE_TAGS = {"zh-hans": "zh-Hans", "zh-hant": "zh-Hant", "en": "en"}
CODE = "api.unavailable"
NOT_DONE = N_("Taizhang is starting, so this request was not carried out.")
TRY_AGAIN = N_("Try again in a few seconds.")
GOES_ON = N_("Please wait. This page opens by itself when Taizhang is ready.")
NOT_SUBMITTED = N_(
    "Your form has not been submitted yet. Wait a few seconds, then go back and submit it again. You may have to "
    "enter a password or code again."
)
STOPPED_REMEDY = N_(
    "Ask the system administrator to read its last messages and to start it again. This page then continues by itself."
)


@dataclass(frozen=True, slots=True)
class StartupProgress:
    """The current step of the server's start-up.

    The texts are untranslated message IDs. `share` is the fraction done, or None if it cannot be estimated.
    """

    step: str
    detail: str = ""
    share: float | None = None


def build_response(method: str, path: str, headers: Message, progress: StartupProgress) -> tuple[dict[str, str], str]:
    """Return the headers and body of the 503 response that is sent while the server is starting."""
    cookies = parse_cookie(headers.get("Cookie", ""))
    language = choose_language(cookies.get("django_language", ""), headers.get("Accept-Language", ""))
    accepted = headers.get("Accept", "")
    if path == "/healthz":
        return _encode_json({"starting": _describe(progress, language)})
    if path.startswith("/api/") or read_secret(headers.get("Authorization", "")):
        return _encode_json(_build_problem(language), "application/problem+json")
    sentence = " ".join(translate_message(part, language) for part in (NOT_DONE, TRY_AGAIN))
    if "application/json" in accepted and "text/html" not in accepted:
        return _encode_json({"refused": sentence, "code": "web.busy"})
    html = HEADERS | {"Content-Type": "text/html; charset=utf-8"}
    # A page from before the start is still open. Showing only an alert keeps what was typed into it.
    if "HX-Request" in headers:
        return html | {"HX-Retarget": ".tz-messages"}, ALERT.format(escape(sentence))
    return html, _render_page(progress, language, cookies.get("theme", ""), is_read=method in {"GET", "HEAD"})


def choose_language(chosen: str, accepted: str) -> str:
    """Return the language that the user chose on the site, or else the browser's first supported one."""
    if chosen in FOLDERS:
        return chosen
    for entry in accepted.lower().replace("-", "_").split(","):  # Browsers list them in the order of preference.
        code = entry.partition(";")[0].strip()
        if code.startswith(HANT):
            return "zh-hant"
        if (general := code.partition("_")[0]) in {"en", "zh"}:
            return "en" if general == "en" else DEFAULT_LANGUAGE
    return DEFAULT_LANGUAGE


def _encode_json(content: object, media_type: str = "application/json") -> tuple[dict[str, str], str]:
    return HEADERS | {"Content-Type": media_type}, json.dumps(content, ensure_ascii=False)


def _describe(progress: StartupProgress, language: str) -> dict[str, str | int | None]:
    percent = None if progress.share is None else round(100 * progress.share)
    detail = "" if percent is None else f"{percent}% {translate_message(progress.detail, language)}"
    return {"step": translate_message(progress.step, language), "detail": detail, "percent": percent}


def _build_problem(language: str) -> dict[str, object]:
    """Return the API's "unavailable" error, in the format of web/ui/requests/problems.py, which needs Django."""
    return {
        "type": f"urn:taizhang:problem:{CODE}",
        "title": translate_message(N_("This cannot be done at the moment."), language),
        "status": 503,
        "detail": translate_message(NOT_DONE, language),
        "remedy": translate_message(TRY_AGAIN, language),
        "code": CODE,
        "errors": [],
    }


def _render_page(progress: StartupProgress, language: str, theme: str, *, is_read: bool) -> str:
    """Render the HTML page that says that Taizhang is starting.

    The page reloads itself only for a read-only request (`is_read`). Reloading after a form submission would lose or
    repeat what was submitted.
    """
    described = _describe(progress, language)
    messages = {
        "title": N_("Taizhang is starting"),
        "advice": GOES_ON if is_read else NOT_SUBMITTED,
        "stopped": N_("Taizhang has stopped responding"),
        "remedy": STOPPED_REMEDY,
    }
    return PAGE.substitute(
        {name: escape(translate_message(message, language)) for name, message in messages.items()},
        language=LANGUAGE_TAGS[language],
        theme=theme if theme in {"light", "dark"} else "auto",
        step=escape(str(described["step"])),
        detail=escape(str(described["detail"])),
        value="" if progress.share is None else f'value="{described["percent"]}"',
        refresh=REFRESH if is_read else "",
        script=f"<script>{SCRIPT}</script>" if is_read else "",
    )
