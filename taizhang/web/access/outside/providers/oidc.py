"""Sign-in through an office's own OpenID Connect provider, using the code flow with PKCE and a nonce.

The `company` setting is the provider's issuer URL.
"""

import logging
import time
from typing import Any
from urllib.parse import quote_plus

import jwt
from django.http import HttpRequest, HttpResponse
from django.utils.crypto import constant_time_compare, salted_hmac
from django.utils.functional import cached_property

from taizhang.kernel.text.web_addresses import is_protected
from taizhang.web.access.outside.errors import CallRefused, EarlierSession, ServiceError
from taizhang.web.access.outside.providers.base import Answer, BaseProvider, call, read_text

ALGORITHMS = [f"{family}{bits}" for family in ("RS", "PS", "ES") for bits in (256, 384, 512)]
CLAIMS = ["iss", "sub", "aud", "exp", "iat", "nonce"]
LEEWAY = 60  # The seconds by which the two clocks may differ.
ROUNDING = 2  # In seconds. The times in a token are whole seconds, and may come from two servers of the provider.
BASIC = "client_secret_basic"
POST = "client_secret_post"
CLIENT_ERRORS = range(400, 500)  # HTTP status codes.
REQUESTED_AT = "oidc_requested_at"  # The key in the session.
# Signing out here leaves the provider's session open, and offices share computers, so the provider must always ask.
# Only max_age obliges it to say when it did (OpenID Connect Core, 3.1.2.1), but some providers fail on max_age=0.
REAUTHENTICATION_PARAMETERS = {
    "required": {"prompt": "login", "max_age": "0"},
    "requested": {"prompt": "login"},
    "off": {},
}

log = logging.getLogger(__name__)


class Provider(BaseProvider):
    """Sign-in through OpenID Connect. It reads only the ID token, and requests no profile."""

    id = name = "oidc"
    pkce_enabled_default = True

    @cached_property
    def discovery(self) -> Answer:
        """The provider's OpenID Connect discovery document, whose issuer must match the configured one."""
        answer = call("GET", f"{self.company.rstrip('/')}/.well-known/openid-configuration")
        if (issuer := read_text(answer, "issuer")) != self.company:
            raise ServiceError(f"the provider calls itself {issuer!r}")
        return answer

    @property
    def authorize_url(self) -> str:  # type: ignore[override]  # the others have fixed ones
        """The URL of the provider's sign-in page."""
        if not is_protected(address := read_text(self.discovery, "authorization_endpoint")):
            raise ServiceError(f"{address!r}: not https")
        return address

    @property
    def reauthentication(self) -> str:
        """Whether the provider must authenticate a user who still has a session: "required", "requested" or "off"."""
        return str(self.app.settings["reauthentication"])

    @property
    def may_omit_auth_time(self) -> bool:
        """Whether sign-ins may fail because they need the claim `auth_time`, which the provider does not advertise."""
        claims = self.discovery.get("claims_supported")
        return self.reauthentication == "required" and isinstance(claims, list) and "auth_time" not in claims

    def redirect(self, request: HttpRequest, *args: Any, **options: Any) -> HttpResponse:
        """Redirect the user to the OpenID Connect provider, and store the current time in the session."""
        request.session[REQUESTED_AT] = time.time()
        response: HttpResponse = super().redirect(request, *args, **options)
        return response

    def get_auth_params(self) -> dict[str, str]:
        """Return the parameters that make the provider authenticate the user again, as far as configured."""
        return dict(REAUTHENTICATION_PARAMETERS[self.reauthentication])

    def get_default_scope(self) -> list[str]:
        """Return only the scope `openid`, which gives the user's identifier and no profile."""
        return ["openid"]

    def get_pkce_params(self) -> dict[str, str]:
        """Return the PKCE parameters, with a nonce derived from the code verifier."""
        parameters = super().get_pkce_params()
        return {**parameters, "nonce": _derive_nonce(parameters["code_verifier"])}

    def identify(self, code: str, verifier: str | None) -> str:
        """Return the user ID (`sub`) from an ID token issued for this request (OpenID Connect Core, 3.1.3.7)."""
        claims = self._verify(read_text(self._exchange(code, verifier), "id_token"))
        if not constant_time_compare(str(claims["nonce"]), _derive_nonce(verifier or "")):
            raise ServiceError("the ID token has another nonce")
        if claims.get("azp", self.app.client_id) != self.app.client_id:
            raise ServiceError("the ID token was issued to another client")
        if self.reauthentication != "off":
            self._check_reauthentication(claims)
        return read_text(claims, "sub")

    def check(self) -> None:
        """Verify that the provider publishes its endpoints and signing keys.

        Only a real sign-in can test the secret.
        """
        if not (self.authorize_url and read_text(self.discovery, "token_endpoint") and self._fetch_keys()):
            raise ServiceError("the provider has no key for signatures")

    def _exchange(self, code: str, verifier: str | None) -> Answer:
        """Exchange an authorisation code for tokens, trying each method of client authentication in turn.

        A provider checks the client before the code, so the code is still valid after the client was refused.
        """
        form = {"grant_type": "authorization_code", "code": code, "code_verifier": verifier}
        form["redirect_uri"] = self.callback_url
        methods = self._list_auth_methods()
        for method in methods:
            try:
                answer = self._request_token(form, method)
            except CallRefused as refusal:
                # Providers refuse a client with many different errors, so only a refused code is treated differently.
                if refusal.status not in CLIENT_ERRORS or refusal.code == "invalid_grant":
                    raise
                reason = str(refusal)
                continue
            if method != methods[0]:
                log.warning("The provider refused %s. Set TAIZHANG_OIDC_AUTH_METHOD=%s.", methods[0], method)
            return answer
        raise ServiceError(
            f"{reason}: the client was refused with {' and '.join(methods)}. Check TAIZHANG_OIDC_CLIENT_ID and "
            "TAIZHANG_OIDC_SECRET, and set TAIZHANG_OIDC_AUTH_METHOD to the method that is registered for the client."
        )

    def _list_auth_methods(self) -> list[str]:
        """List the methods of sending the client secret that should be tried.

        There can be several, because discovery names all supported methods, not the one registered for this client.
        """
        if (method := self.app.settings["auth_method"]) != "auto":
            return [method]
        supported = self.discovery.get("token_endpoint_auth_methods_supported") or ()
        return [method for method in (BASIC, POST) if method in supported] or [BASIC]

    def _request_token(self, form: dict[str, str | None], method: str) -> Answer:
        address = read_text(self.discovery, "token_endpoint")
        if method == POST:
            credentials = {"client_id": self.app.client_id, "client_secret": self.app.secret}
            return call("POST", address, data=form | credentials)
        encoded = quote_plus(self.app.client_id), quote_plus(self.app.secret)  # RFC 6749, 2.3.1
        return call("POST", address, data=form, auth=encoded)

    def _check_reauthentication(self, claims: dict[str, Any]) -> None:
        """Refuse an ID token whose authentication happened before we sent the user to the provider.

        The check is needed because the provider can ignore `prompt=login`, and a user can remove it from the URL.
        """
        authenticated_at = claims.get("auth_time")
        if not isinstance(authenticated_at, int | float):
            if self.reauthentication == "requested":
                return
            raise ServiceError(
                "the ID token has no auth_time. Have the provider send it, "
                "or set TAIZHANG_OIDC_REAUTHENTICATION=requested."
            )
        # Each span is measured on one clock, so it does not matter by how much the two clocks differ.
        age = int(claims["iat"]) - authenticated_at
        now = time.time()
        if age > now - self.request.session.get(REQUESTED_AT, now) + ROUNDING:
            raise EarlierSession(
                f"the provider ignored prompt=login: the user was authenticated {age:.0f} seconds ago. "
                "TAIZHANG_OIDC_REAUTHENTICATION=off accepts that, which is unsafe on shared computers."
            )

    def _verify(self, token: str) -> dict[str, Any]:
        try:
            key_id = jwt.get_unverified_header(token).get("kid")  # A provider with only one key need not name it.
            keys = [key for key in self._fetch_keys() if key_id in (None, key.key_id)]
            if len(keys) != 1:
                raise ServiceError("the ID token names no key of the provider")
            expected: dict[str, Any] = {"issuer": self.company, "audience": self.app.client_id, "leeway": LEEWAY}
            return jwt.decode(token, keys[0].key, ALGORITHMS, options={"require": CLAIMS}, **expected)
        except (jwt.PyJWTError, TypeError) as error:  # A TypeError means that the key does not fit the algorithm.
            raise ServiceError(f"the ID token is not valid: {type(error).__name__}") from None

    def _fetch_keys(self) -> list[jwt.PyJWK]:
        try:
            keys = jwt.PyJWKSet.from_dict(call("GET", read_text(self.discovery, "jwks_uri"))).keys
        except jwt.PyJWTError as error:
            raise ServiceError(f"the provider's keys cannot be read: {type(error).__name__}") from None
        return [key for key in keys if key.public_key_use in (None, "sig")]


def _derive_nonce(verifier: str) -> str:
    """Derive the OIDC nonce from the PKCE verifier, which is random, stays in the session, and is used once."""
    return salted_hmac("taizhang.nonce", verifier, algorithm="sha256").hexdigest()
