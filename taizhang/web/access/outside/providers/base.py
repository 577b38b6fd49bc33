"""What all services share: allauth's OAuth 2 flow, of which nothing remains but a digest of the identifier."""

from typing import Any

import requests
from allauth.socialaccount.adapter import get_adapter
from allauth.socialaccount.models import SocialApp, SocialLogin
from allauth.socialaccount.providers.oauth2.client import OAuth2Client
from allauth.socialaccount.providers.oauth2.provider import OAuth2Provider
from allauth.socialaccount.providers.oauth2.views import OAuth2Adapter, OAuth2CallbackView
from django.http import HttpRequest, HttpResponse
from django.urls import reverse

from taizhang.domain.access.actions.links import hash_identity
from taizhang.kernel.text.web_addresses import is_protected
from taizhang.web.access.outside.errors import CallRefused, ServiceError

ERROR_FIELDS = ("errcode", "code", "error")  # the only parts of an answer that are logged
Answer = dict[str, Any]


class BaseProvider(OAuth2Provider):  # type: ignore[misc]  # allauth ships no types
    """A service: where people are sent, and how the code with which they return tells who they are."""

    authorize_url: str
    code_parameter = "code"

    @property
    def company(self) -> str:
        """Whose people are accepted."""
        return str(self.app.settings["company"])

    @property
    def callback_url(self) -> str:
        """Where the service sends people back to."""
        return str(self.request.build_absolute_uri(reverse("outside_callback", args=[self.id])))

    def build_address(self, parameters: dict[str, str]) -> str:
        """Return the address of the service's sign-in page, given the parameters of OAuth 2."""
        request = requests.Request("GET", self.authorize_url, params=parameters)
        return str(request.prepare().url)

    def identify(self, code: str, verifier: str | None) -> str:
        """Exchange a code for the identifier of a person of the company; `verifier` is that of PKCE."""
        raise NotImplementedError

    def check(self) -> None:
        """Ask the service whether it knows the configured app; raise ServiceError if not."""
        raise NotImplementedError

    def receive(self, request: HttpRequest) -> HttpResponse:
        """Let allauth check the state and finish the flow."""
        if self.code_parameter in request.GET:
            query = request.GET.copy()
            query["code"] = request.GET.get(self.code_parameter, "")
            request.GET = query  # type: ignore[assignment]  # the stubs know immutable ones only
        response: HttpResponse = OAuth2CallbackView.adapter_view(self.get_oauth2_adapter(request))(request)
        return response

    def get_oauth2_adapter(self, request: HttpRequest) -> "Flow":
        """Return the steps of the flow."""
        return Flow(request, self)

    def extract_uid(self, data: Answer) -> str:
        """Return what is stored of the identity."""
        return hash_identity(self.company, data["id"])

    def extract_extra_data(self, data: Answer) -> Answer:
        """Keep no profile."""
        return {}


class Client(OAuth2Client):  # type: ignore[misc]  # allauth ships no types
    """Builds the address of the sign-in page as its provider wants it."""

    def __init__(self, request: HttpRequest, provider: BaseProvider) -> None:
        super().__init__(request, provider.app.client_id, "", "", "", provider.callback_url)
        self.provider = provider

    def get_redirect_url(self, authorization_url: str, scope: list[str], extra_params: dict[str, str]) -> str:
        """Return the address to which the user is sent."""
        parameters = {"client_id": self.consumer_key, "redirect_uri": self.callback_url, "response_type": "code"}
        if scope:
            parameters["scope"] = " ".join(scope)
        return self.provider.build_address({**parameters, "state": self.state, **extra_params})


class Flow(OAuth2Adapter):  # type: ignore[misc]  # allauth ships no types
    """The steps that allauth calls; no token outlives them."""

    def __init__(self, request: HttpRequest, provider: BaseProvider) -> None:
        super().__init__(request)
        self.provider = provider
        self.provider_id = provider.id

    @property
    def authorize_url(self) -> str:
        """The service's sign-in page."""
        return self.provider.authorize_url

    def get_provider(self) -> BaseProvider:
        """Return the service."""
        return self.provider

    def get_client(self, request: HttpRequest, app: SocialApp) -> Client:
        """Return the builder of the address."""
        return Client(request, self.provider)

    def get_access_token_data(
        self, request: HttpRequest, app: SocialApp, client: Client, pkce_code_verifier: str | None = None
    ) -> Answer:
        """Find out who has come back."""
        return {"id": self.provider.identify(request.GET["code"], pkce_code_verifier)}

    def parse_token(self, data: Answer) -> None:
        """Keep no token, not even in the session while the second factor is asked for."""

    def complete_login(self, request: HttpRequest, app: SocialApp, token: None, response: Answer) -> SocialLogin:
        """Return the identity."""
        return self.provider.sociallogin_from_response(request, response)


def call(method: str, address: str, **options: Any) -> Answer:
    """Call a service and return the object that it answers; secrets follow no redirect and go into no error."""
    if not is_protected(address):
        raise ServiceError(f"{address!r}: not https")
    try:
        with get_adapter().get_requests_session() as session:
            response = session.request(method, address, allow_redirects=False, **options)
    except (requests.RequestException, ValueError) as error:
        raise ServiceError(f"{address}: {type(error).__name__}") from None  # its text has the query
    try:
        answer = response.json()
    except ValueError:
        answer = None
    if response.status_code != requests.codes.ok:
        text = f"{address}: HTTP {response.status_code} {_describe(answer)}".strip()
        raise CallRefused(text, response.status_code, answer.get("error") if isinstance(answer, dict) else None)
    if not isinstance(answer, dict):
        raise ServiceError(f"{address}: no JSON object")
    return answer


def read_text(answer: Any, name: str) -> str:
    """Return a text that an answer must have."""
    value = answer.get(name) if isinstance(answer, dict) else None
    if not isinstance(value, str) or not value or not value.isprintable():
        raise ServiceError(f"{name} is missing {_describe(answer)}".strip())
    return value


def _describe(answer: Any) -> str:
    fields = answer if isinstance(answer, dict) else {}
    return " ".join(f"{name}={fields[name]!r:.60}" for name in ERROR_FIELDS if name in fields)
