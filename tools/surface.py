"""Writes down what people and programs see of the demo, to compare before and after a change of the code's structure.

    TAIZHANG_HOME=var .venv/bin/python -m tools.surface BEFORE     # then the change, with the same data folder
    TAIZHANG_HOME=var .venv/bin/python -m tools.surface AFTER && diff -r BEFORE AFTER

It takes about a quarter of an hour for one language. Nothing is kept in the district: each look is undone. What
remains different are the times at which pages were made.
"""

import json
import re
import subprocess
import sys
from collections import Counter, deque
from collections.abc import Iterator
from hashlib import sha256
from html import unescape
from pathlib import Path
from urllib.parse import parse_qsl, urljoin, urlsplit

from taizhang.config import cli
from taizhang.config.data_folder import find_data_folder
from taizhang.config.postgres.server import OWNER_ROLE, PostgresServer, find_binaries

LANGUAGES = ("zh-hans", "zh-hant", "en")
PERIODS = ("2018-M04", "2018-Q1", "2018")
LOOKS = 2  # pages of one pattern with the same questions, for each sign-in
LINK = re.compile(r'\b(?:href|hx-get)="([^"#]*)')
UUID = re.compile(r"\b[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}\b")
CHANGING = (
    (re.compile(r'(name="csrfmiddlewaretoken" value=|nonce=|"X-CSRFToken": ?)"[^"]+"'), r'\1"…"'),
    (re.compile(r'(name="(?:opened|[\w-]*shown)" value=)"[^"]+"'), r'\1"…"'),
    (UUID, "…"),
)


def write(folder: Path) -> None:
    """Everything, a file each."""
    cli.prepare("owner")
    for name, text in (*_programs(), *_commands()):
        _keep(folder / name, text)
    from django.conf import settings
    from django.db import transaction

    from taizhang.seeds.people import list_sign_ins

    settings.ALLOWED_HOSTS = ["testserver"]
    plain = {"BACKEND": "django.contrib.staticfiles.storage.StaticFilesStorage"}  # addresses without a hash
    settings.STORAGES = {**settings.STORAGES, "staticfiles": plain}
    for person in [None, *{one["role"]: one for one in list_sign_ins()}.values()]:
        role = person["role"] if person else "nobody"
        for language in LANGUAGES:
            with transaction.atomic():
                for name, text in pages(person and person["username"], language):
                    _keep(folder / "pages" / role / language / name, text)
                transaction.set_rollback(True)
            print(role, language, flush=True)


def pages(username: str | None, language: str) -> Iterator[tuple[str, str]]:
    """Each page that a sign-in reaches by following links from home, a few of each kind, with its answer."""
    from django.db import transaction
    from django.test import Client
    from django.urls import Resolver404, resolve

    from taizhang.domain.access.models import Account

    browser = Client(raise_request_exception=False)
    if username:
        browser.force_login(Account.objects.get(username=username), backend="taizhang.config.signin.Backend")
    browser.cookies["django_language"] = language
    waiting = deque(["/"])
    met = {"/"}
    looks = Counter[str]()
    while waiting:
        address = waiting.popleft()
        parts = urlsplit(address)
        try:
            found = resolve(parts.path)
        except Resolver404:
            continue
        kind = f"{found.route}?{'&'.join(sorted({key for key, _value in parse_qsl(parts.query)}))}"
        if looks[kind] == LOOKS or "logout" in found.route:
            continue
        looks[kind] += 1
        with transaction.atomic():
            answer = browser.get(address)
            text = _told(answer)
            transaction.set_rollback(True)
        yield re.sub(r"[/<>?]+", "_", f"{kind}.{looks[kind]}")[-200:], text
        links = [urljoin(address, unescape(link)) for link in LINK.findall(text)] if "html" in text[:60] else []
        links += [urljoin(address, answer.headers["Location"])] if "Location" in answer.headers else []
        new = [link for link in dict.fromkeys(links) if link.startswith("/") and link not in met]
        met.update(new)
        waiting.extend(new)


def _told(answer) -> str:
    """Status, kind and text of an answer; of a file that is no text only its kind, since it holds the time."""
    kind = answer.headers.get("Content-Type", "")
    head = f"{answer.status_code} {kind} {answer.headers.get('Location', '')}\n"
    if not re.search(r"html|json|^text|\bxml$", kind):
        return head
    body = b"".join(answer.streaming_content) if answer.streaming else answer.content
    return head + body.decode("utf-8", "replace")


def _programs() -> Iterator[tuple[str, str]]:
    """The interface, the addresses with their gates, the tables."""
    from taizhang.web.api.openapi import describe_api
    from tests.support.site_routes import addresses

    yield "openapi.json", json.dumps(describe_api(), ensure_ascii=False, indent=1, sort_keys=True, default=str)
    rows = sorted(f"{one.pattern} {one.name} {_gate(one.gate)}" for one in addresses())
    yield "addresses.txt", "\n".join(rows)
    dump = [find_binaries() / "pg_dump", "--schema-only", PostgresServer(find_data_folder()).dsn(OWNER_ROLE)]
    tables = subprocess.run(dump, capture_output=True, text=True, check=True).stdout
    yield "tables.sql", re.sub(r"^\\(un)?restrict .*$", "", tables, flags=re.MULTILINE)


def _gate(gate: object) -> str:
    """What a page asks of its reader, without the code that asks it."""
    return re.sub(r"<function (\w+).*?>", r"\1", str(gate))


def _commands() -> Iterator[tuple[str, str]]:
    """Help of each command, the figures, the scores of some periods and one explained."""
    folder = Path(cli.__file__).parent / "commands"
    for path in sorted(folder.glob("[a-z]*.py")):
        yield f"commands/{path.stem}.txt", _said(*path.stem.split("_"), "--help")
    yield "figures.json", _said("figures", "--json")
    for period in PERIODS:
        scores = _said("assess", period, "--json")
        yield f"scores/{period}.json", scores
        scored = next(one["code"] for one in json.loads(scores.partition("\n")[2]) if one["score"])
        yield f"scores/{period}-explained.json", _said("explain", scored, period, "--json")


def _said(*words: str) -> str:
    """What a command prints, with its exit code."""
    done = subprocess.run([sys.executable, "-m", "taizhang.config.cli", *words], capture_output=True, text=True)
    return f"{done.returncode}\n{done.stdout}"


def _keep(file: Path, text: str) -> None:
    """Writes a text without what differs each time; a line each tag, so that a difference can be read."""
    for changing, to in CHANGING:
        text = changing.sub(to, text)
    file.parent.mkdir(parents=True, exist_ok=True)
    file.write_text(text.replace("><", ">\n<"), "utf-8")


def fingerprint(folder: Path) -> str:
    """One hash over all that was written."""
    digest = sha256()
    for file in sorted(folder.rglob("*.*")):
        digest.update(f"{file.relative_to(folder)}\n".encode() + file.read_bytes())
    return digest.hexdigest()


if __name__ == "__main__":
    write(Path(sys.argv[1]))
    print(fingerprint(Path(sys.argv[1])))
