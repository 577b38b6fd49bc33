"""Debian's nginx with the committed sites, in front of `taizhang serve` with the committed settings."""

import subprocess
from collections.abc import Iterable, Iterator
from contextlib import closing, contextmanager
from dataclasses import dataclass
from http.client import HTTPSConnection
from pathlib import Path
from ssl import create_default_context
from urllib.parse import urljoin, urlsplit

import lxml.html
import requests

from tests.support import programs
from tests.support.servers import reserve_port, wait_until

DEPLOY = Path(__file__).resolve().parents[3] / "deploy"
NGINX = "/usr/sbin/nginx"
# As a distribution's own file, this logs every request and compresses pages unless a site says otherwise.
MAIN_FILE = """
daemon off;
master_process off;
pid nginx.pid;
error_log error.log info;
events {}
http {
    access_log access.log;
    gzip on;
    underscores_in_headers on;
    client_body_temp_path body;
    proxy_temp_path proxy;
    fastcgi_temp_path fastcgi;
    uwsgi_temp_path uwsgi;
    scgi_temp_path scgi;
    include nginx-*.conf;
}
"""


@dataclass(frozen=True)
class Proxy:
    """The folder and the ports of one nginx."""

    folder: Path
    plain_port: int
    office_port: int
    phones_port: int

    @classmethod
    def reserve(cls, folder: Path) -> Proxy:
        return cls(folder, reserve_port(), reserve_port(), reserve_port())

    @property
    def office(self) -> str:
        return f"https://127.0.0.1:{self.office_port}"

    @property
    def phones(self) -> str:
        return f"https://localhost:{self.phones_port}"

    @property
    def certificate(self) -> str:
        return str(self.folder / "fullchain.pem")

    def read_logs(self) -> str:
        return "".join(path.read_text() for path in sorted(self.folder.glob("*.log")))

    def select_published(self, addresses: Iterable[str], headers: dict[str, str] | None = None) -> set[str]:
        """Send addresses to the phones' site byte for byte, and return those that Taizhang, not nginx, answers."""
        context = create_default_context(cafile=self.certificate)
        published = set()
        with closing(HTTPSConnection("localhost", self.phones_port, context=context)) as connection:
            for address in addresses:
                connection.request("GET", address, headers=headers or {})
                response = connection.getresponse()
                response.read()
                if "X-Content-Type-Options" in response.headers:
                    published.add(address)
        return published

    @contextmanager
    def run(self, application_port: int) -> Iterator[None]:
        """Run nginx with both sites, in which only paths and ports are replaced."""
        programs.require("nginx", NGINX)
        self._write_certificates()
        self._write_sites(application_port)
        (self.folder / "nginx.conf").write_text(MAIN_FILE)
        with subprocess.Popen([NGINX, "-p", self.folder, "-c", self.folder / "nginx.conf"]) as process:
            try:
                wait_until(lambda: process.poll() is not None or (self.folder / "nginx.pid").exists())
                assert process.poll() is None, self.read_logs()
                yield
            finally:
                process.terminate()

    def _write_certificates(self) -> None:
        key = self.folder / "privkey.pem"
        command = ["openssl", "req", "-x509", "-newkey", "rsa:2048", "-nodes", "-subj", "/CN=localhost"]
        command += ["-addext", "subjectAltName=DNS:localhost,IP:127.0.0.1"]
        subprocess.run([*command, "-keyout", key, "-out", self.certificate], check=True, capture_output=True)
        for name in ("privkey.pem", "fullchain.pem"):
            (self.folder / f"phones-{name}").symlink_to(name)

    def _write_sites(self, application_port: int) -> None:
        replacements = {
            "listen 80;": f"listen 127.0.0.1:{self.plain_port};",
            "listen 443 ": f"listen 127.0.0.1:{self.office_port} ",
            "listen 8443 ": f"listen 127.0.0.1:{self.phones_port} ",
            "127.0.0.1:8000;": f"127.0.0.1:{application_port};",
            "/etc/ssl/taizhang/": f"{self.folder}/",
            "/var/log/nginx/": f"{self.folder}/",
        }
        for site in DEPLOY.glob("nginx-*.conf"):
            text = site.read_text("utf-8")
            for committed, local in replacements.items():
                text = text.replace(committed, local)
            (self.folder / site.name).write_text(text, "utf-8")


class Visitor:
    """A browser without scripts, which keeps cookies, follows redirects and fills in the forms of its page."""

    def __init__(self, proxy: Proxy, site: str) -> None:
        self.site = site
        self.session = requests.Session()
        self.session.trust_env = False
        self.session.verify = proxy.certificate
        self.pages: list[requests.Response] = []

    def open(self, address: str) -> requests.Response:
        self.pages.append(self.session.get(urljoin(self.site, address)))
        return self.pages[-1]

    def submit(self, action: str = "", **values: str) -> requests.Response:
        """Send the form with this action, else the first of the page's main part, with its hidden fields."""
        page = self.pages[-1]
        form = lxml.html.fromstring(page.text).xpath(f"//form[@action='{action}']" if action else "//main//form")[0]
        data = dict(form.form_values()) | values
        headers = {"Origin": self.site, "Referer": page.url}
        self.pages.append(self.session.post(urljoin(page.url, form.action or ""), data, headers=headers))
        return self.pages[-1]

    def find(self, xpath: str) -> list[str]:
        return lxml.html.fromstring(self.pages[-1].text).xpath(xpath)

    def list_links(self) -> set[str]:
        """List the paths that the pages so far load, link to or post to."""
        trees = (lxml.html.fromstring(page.text, base_url=page.url) for page in self.pages)
        return {
            urlsplit(urljoin(tree.base_url, link)).path
            for tree in trees
            for link in tree.xpath("//@href | //@src | //@action")
        }


def read_example_settings() -> dict[str, str]:
    lines = (DEPLOY / "taizhang.env").read_text("utf-8").splitlines()
    return dict(line.split("=", 1) for line in lines if line and not line.startswith("#"))
