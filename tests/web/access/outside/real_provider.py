"""Install and run the npm package oidc-provider, and fill in its pages as a user does."""

import json
import re
import shutil
import subprocess
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from hashlib import sha256
from pathlib import Path
from typing import Any
from urllib.parse import urljoin

import pytest
import requests

SOURCE = Path(__file__).parent / "oidc_provider"
FILES = ("package.json", "package-lock.json", "server.js")
CACHE = Path.home() / ".cache" / "taizhang"
TIMEOUT = 60  # seconds


class ProviderBrowser:
    """The cookies that a browser holds for the provider, and how often the provider has asked for a password."""

    def __init__(self, issuer: str) -> None:
        self.issuer = issuer
        self.session = requests.Session()
        self.times_asked = 0

    def visit(self, address: str, user: str | None) -> str:
        """Answer the provider's pages as a user, or cancel without one; return where the provider sends the browser."""
        while address.startswith(self.issuer):
            response = self.session.get(address, allow_redirects=False, timeout=TIMEOUT)
            if not response.is_redirect:
                response = self._answer(response, user)
            address = urljoin(address, response.headers["Location"])
        return address

    def _answer(self, page: requests.Response, user: str | None) -> requests.Response:
        page.raise_for_status()
        self.times_asked += 'type="password"' in page.text
        if user is None:
            return self.session.get(f"{page.url}/abort", allow_redirects=False, timeout=TIMEOUT)
        action = re.search(r'<form[^>]* action="([^"]+)"', page.text)[1]
        hidden = dict(re.findall(r'type="hidden" name="(\w+)" value="([^"]*)"', page.text))
        form = {**hidden, "login": user, "password": "any"}
        return self.session.post(urljoin(page.url, action), form, allow_redirects=False, timeout=TIMEOUT)


@contextmanager
def run_provider(clients: list[dict[str, Any]]) -> Iterator[str]:
    """Run the provider with these clients, and yield its address."""
    if not (shutil.which("node") and shutil.which("npm")):
        pytest.fail("This test needs Node.js 26 with npm.", pytrace=False)
    command = ["node", _install() / "server.js", json.dumps(clients)]
    with subprocess.Popen(command, stdout=subprocess.PIPE, text=True) as process:
        try:
            issuer = process.stdout.readline().strip()
            assert issuer.startswith("http://127.0.0.1:"), "The provider did not start."
            yield issuer
        finally:
            process.terminate()


def _install() -> Path:
    """Return the folder with the locked packages, which are installed on first use."""
    content = b"".join((SOURCE / name).read_bytes() for name in FILES)
    folder = CACHE / f"oidc-provider-{sha256(content).hexdigest()[:12]}"
    if folder.exists():
        return folder
    CACHE.mkdir(parents=True, exist_ok=True)
    with tempfile.TemporaryDirectory(dir=CACHE) as temporary:
        draft = shutil.copytree(SOURCE, Path(temporary) / "draft")
        subprocess.run(["npm", "ci", "--ignore-scripts", "--no-audit", "--no-fund"], cwd=draft, check=True)
        with suppress(OSError):  # another test process has finished first
            draft.rename(folder)
    return folder
