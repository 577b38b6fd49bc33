"""What test_signing_in.py shares with other test files."""

from collections.abc import Iterator
from http.server import ThreadingHTTPServer
from threading import Thread

import pytest
import requests
from django.test import Client

from taizhang.config.outside_services import VARIABLES, read_outside_services
from taizhang.domain.access.actions.links import hash_identity, link_identity
from taizhang.domain.access.models import Account
from taizhang.web.access.outside.providers import dingtalk, feishu, wecom
from taizhang.web.access.receivers import actor_for
from tests.web.access.outside.imitations import APP, COMPANY, SECRET, Handler, Services
from tests.web.cast import someone

KEYS = ("wecom", "dingtalk", "feishu", "oidc")
PASSWORD = "绿水青山2018"
LINKS = "/accounts/outside/"
LOGIN = "/accounts/login/"


@pytest.fixture
def services(settings, monkeypatch) -> Iterator[Services]:
    """All four, configured through the environment and answering on this machine."""
    server = ThreadingHTTPServer(("127.0.0.1", 0), Handler)
    server.services = Services(url := f"http://127.0.0.1:{server.server_port}")
    for module in (wecom, dingtalk, feishu):
        monkeypatch.setattr(module, "API", f"{url}/{module.Provider.id}")
        monkeypatch.setattr(module.Provider, "authorize_url", f"{url}/{module.Provider.id}/login")
    monkeypatch.setattr(feishu, "TOKEN_URL_V3", f"{url}/feishu/oauth/v3/token")
    monkeypatch.setattr(wecom, "IN_APP_URL", f"{url}/wecom/login")
    for names in VARIABLES.values():
        for part, value in {"company": COMPANY, "client_id": APP, "secret": SECRET}.items():
            monkeypatch.setenv(names[part], value)
    monkeypatch.setenv("TAIZHANG_OIDC_ISSUER", f"{url}/oidc")
    monkeypatch.setenv("no_proxy", "127.0.0.1")
    settings.SOCIALACCOUNT_PROVIDERS = read_outside_services()
    wecom.fetch_token.cache_clear()
    Thread(target=server.serve_forever, args=(0.005,), daemon=True).start()
    yield server.services
    server.shutdown()
    server.server_close()


@pytest.fixture
def wang(tree):
    return someone("wang", "王芳", password=PASSWORD)


@pytest.fixture
def linked(wang, services):
    for key in KEYS:
        company = f"{services.url}/oidc" if key == "oidc" else COMPANY
        uid = hash_identity(company, "wangfang" if key == "wecom" else "WangFang")
        link_identity(account=wang, service=key, uid=uid, by=actor_for(wang))
    return wang


def confirm(leaving) -> str:
    """Open the service's page, and return the address to which it sends the browser back."""
    address = leaving.headers["Refresh"].removeprefix("0; url=")
    return requests.get(address, allow_redirects=False, timeout=5).headers["Location"]


def begin(client: Client, key: str, **data: str) -> str:
    return confirm(client.post(f"{LINKS}{key}/sign-in/", data))


def go(key: str, client: Client | None = None, **data: str):
    client = client or Client()
    return client.get(begin(client, key, **data), follow=True)


def who(client: Client) -> str | None:
    account = Account.objects.filter(pk=client.session.get("_auth_user_id")).first()
    return account and account.username


def is_refused(response, words: str) -> bool:
    return who(response.client) is None and response.request["PATH_INFO"] == LOGIN and words in response.text
