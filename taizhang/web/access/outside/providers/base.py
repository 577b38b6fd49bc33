"""The OAuth 2 flow that all sign-in services share. Only a hash of the user's identifier is stored."""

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

ERROR_FIELDS = ("errcode", "code", "error")  # These are the only parts of an answer that are logged.
Answer = dict[str, Any]


class BaseProvider(OAuth2Provider):  # type: ignore[misc]  # allauth ships no types
    """The base class of external sign-in services: builds the sign-in URL, and exchanges a code for an identity."""

    authorize_url: str
    code_parameter = "code"

    @property
    def company(self) -> str:
        """The ID of the company (the tenant at the sign-in service) whose users are accepted."""
        return str(self.app.settings["company"])

    @property
    def callback_url(self) -> str:
        """The URL to which the sign-in service redirects users back."""
        return str(self.request.build_absolute_uri(reverse("outside_callback", args=[self.id])))

    def build_address(self, parameters: dict[str, str]) -> str:
        """Return the address of the service's sign-in page, given the parameters of OAuth 2."""
        request = requests.Request("GET", self.authorize_url, params=parameters)
        return str(request.prepare().url)

    def identify(self, code: str, verifier: str | None) -> str:
        """Exchange an authorisation `code` for the identifier of a user of the configured company.

        `verifier` is the PKCE code verifier.
        """
        raise NotImplementedError

    def check(self) -> None:
        """Ask the service whether it knows the configured app; raise ServiceError if not."""
        raise NotImplementedError

    def receive(self, request: HttpRequest) -> HttpResponse:
        """Handle the service's callback request: allauth checks the OAuth state and finishes the sign-in."""
        if self.code_parameter in request.GET:
            query = request.GET.copy()
            query["code"] = request.GET.get(self.code_parameter, "")
            request.GET = query  # type: ignore[assignment]  # the stubs know immutable ones only
        response: HttpResponse = OAuth2CallbackView.adapter_view(self.get_oauth2_adapter(request))(request)
        return response

    def get_oauth2_adapter(self, request: HttpRequest) -> Flow:
        """Return the `Flow` that allauth uses for this service."""
        return Flow(request, self)

    def extract_uid(self, data: Answer) -> str:
        """Return the hash of the company and the user's identifier, which is all that is stored of an identity."""
        return hash_identity(self.company, data["id"])

    def extract_extra_data(self, data: Answer) -> Answer:
        """Return an empty dictionary, so that allauth stores no profile data."""
        return {}


class Client(OAuth2Client):  # type: ignore[misc]  # allauth ships no types
    """An OAuth 2 client that lets the provider build the URL of its sign-in page."""

    def __init__(self, request: HttpRequest, provider: BaseProvider) -> None:
        super().__init__(request, provider.app.client_id, "", "", "", provider.callback_url)
        self.provider = provider

    def get_redirect_url(self, authorization_url: str, scope: list[str], extra_params: dict[str, str]) -> str:
        """Return the URL of the service's sign-in page, with the OAuth 2 parameters."""
        parameters = {"client_id": self.consumer_key, "redirect_uri": self.callback_url, "response_type": "code"}
        if scope:
            parameters["scope"] = " ".join(scope)
        return self.provider.build_address({**parameters, "state": self.state, **extra_params})


class Flow(OAuth2Adapter):  # type: ignore[misc]  # allauth ships no types
    """An allauth OAuth 2 adapter that delegates to a `BaseProvider` and stores no token."""

    def __init__(self, request: HttpRequest, provider: BaseProvider) -> None:
        super().__init__(request)
        self.provider = provider
        self.provider_id = provider.id

    @property
    def authorize_url(self) -> str:
        """The URL of the service's sign-in page."""
        return self.provider.authorize_url

    def get_provider(self) -> BaseProvider:
        return self.provider

    def get_client(self, request: HttpRequest, app: SocialApp) -> Client:
        return Client(request, self.provider)

    def get_access_token_data(
        self, request: HttpRequest, app: SocialApp, client: Client, pkce_code_verifier: str | None = None
    ) -> Answer:
        """Exchange the callback's code for the user's identifier, and return that instead of an access token."""
        return {"id": self.provider.identify(request.GET["code"], pkce_code_verifier)}

    def parse_token(self, data: Answer) -> None:
        """Return None, so that no token is stored, not even in the session while the second factor is asked for."""

    def complete_login(self, request: HttpRequest, app: SocialApp, token: None, response: Answer) -> SocialLogin:
        """Build allauth's `SocialLogin` from the identifier in `response`."""
        return self.provider.sociallogin_from_response(request, response)


def call(method: str, address: str, **options: Any) -> Answer:
    """Send an HTTP request to a sign-in service and return its JSON object, or raise `ServiceError`.

    To protect secrets, redirects are not followed, and errors never include the query or body.
    """
    if not is_protected(address):
        raise ServiceError(f"{address!r}: not https")
    try:
        with get_adapter().get_requests_session() as session:
            response = session.request(method, address, allow_redirects=False, **options)
    except (requests.RequestException, ValueError) as error:
        # The text of the original error contains the query.
        raise ServiceError(f"{address}: {type(error).__name__}") from None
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
    """Return the text field `name` of a service's JSON answer. Raise `ServiceError` if it is missing or invalid."""
    value = answer.get(name) if isinstance(answer, dict) else None
    if not isinstance(value, str) or not value or not value.isprintable():
        raise ServiceError(f"{name} is missing {_describe(answer)}".strip())
    return value


def _describe(answer: Any) -> str:
    fields = answer if isinstance(answer, dict) else {}
    return " ".join(f"{name}={fields[name]!r:.60}" for name in ERROR_FIELDS if name in fields)
