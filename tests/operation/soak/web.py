"""Run `taizhang serve` and nginx from the shipped files."""

import os
import re
import signal
import sys
from contextlib import suppress
from pathlib import Path
from string import Template

from tests.operation.soak.load import open_session
from tests.operation.soak.machines import PORTS, Machine, wait_for

TAIZHANG = Path(sys.executable).with_name("taizhang")
MAIN_FILE = """
daemon off;
user root;
pid nginx.pid;
error_log error.log;
events {}
http {
    client_body_temp_path body;
    proxy_temp_path proxy;
    fastcgi_temp_path fastcgi;
    uwsgi_temp_path uwsgi;
    scgi_temp_path scgi;
    add_header X-Machine $upstream_addr always;
    include upstream.conf;
    include office.conf;
}
"""


class WebMachine(Machine):
    """One `taizhang serve` with its scheduled jobs."""

    def install(self) -> None:
        self.environment = self.read_variables("cluster/district.env") | {
            "ADDRESS": self.address,
            "TAIZHANG_WORKERS": "1",
            "TAIZHANG_LANGUAGE": "en",
            "TAIZHANG_TODAY": "2018-05-31",  # The supplied rule pack is that of 2018.
            "PYTHONPYCACHEPREFIX": os.environ.get("PYTHONPYCACHEPREFIX", ""),
        }

    def serve(self) -> None:
        (arguments,) = re.findall(r"ExecStart=\S+ (.+)", self.read_shipped("cluster/district.conf"))
        self.start("serve", TAIZHANG, *Template(arguments).substitute(self.environment).split())

    def is_healthy(self) -> bool:
        self.require_running()
        with suppress(OSError), open_session(self.shared) as session:
            return session.get(f"http://{self.address}:{PORTS[8000]}/healthz", timeout=30).ok
        return False


class ProxyMachine(Machine):
    """nginx with the office's site."""

    @property
    def site(self) -> str:
        return f"https://{self.address}:{PORTS[443]}"

    def install(self) -> None:
        site = self.read_shipped("nginx-office.conf").replace("listen ", f"listen {self.address}:")
        (self.folder / "office.conf").write_text(re.sub(r"proxy_pass .*", "proxy_pass http://erqi;", site), "utf-8")
        (self.folder / "nginx.conf").write_text(MAIN_FILE)
        self._write_upstream(None)

    def serve(self) -> None:
        self.start("nginx", "/usr/sbin/nginx", "-p", self.folder, "-c", self.folder / "nginx.conf")

    def reload(self, *, down: Machine | None) -> None:
        """Take a machine out of service, or none, and wait until the requests from before have been answered."""
        _master, *old_workers = self.list_processes()
        self._write_upstream(down)
        self.processes["nginx"].send_signal(signal.SIGHUP)
        wait_for("the reload of nginx", lambda: not any(worker.is_running() for worker in old_workers))

    def _write_upstream(self, down: Machine | None) -> None:
        text = self.read_shipped("cluster/nginx-upstream.conf")
        if down:
            text = re.sub(rf"(server {down.address}:.*);", r"\1 down;", text)
        (self.folder / "upstream.conf").write_text(text)
