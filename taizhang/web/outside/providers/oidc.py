"""An office's own OpenID Connect provider: the code flow with PKCE and a nonce. The company is its issuer."""

from functools import cached_property
from typing import Any
from urllib.parse import quote_plus

import jwt
from django.utils.crypto import constant_time_compare, salted_hmac

from taizhang.kernel.web_addresses import is_protected
from taizhang.web.outside.errors import ServiceError
from taizhang.web.outside.providers.base import Answer, BaseProvider, call, read_text

ALGORITHMS = [f"{family}{bits}" for family in ("RS", "PS", "ES") for bits in (256, 384, 512)]
CLAIMS = ["iss", "sub", "aud", "exp", "iat", "nonce"]
LEEWAY = 60  # seconds by which the clocks may differ


class Provider(BaseProvider):
    """Reads the ID token only, and asks for no profile."""

    id = name = "oidc"
    pkce_enabled_default = True

    @cached_property
    def discovery(self) -> Answer:
        """What the provider says about itself."""
        answer = call("GET", f"{self.company.rstrip('/')}/.well-known/openid-configuration")
        if (issuer := read_text(answer, "issuer")) != self.company:
            raise ServiceError(f"the provider calls itself {issuer!r}")
        return answer

    @property
    def authorize_url(self) -> str:  # type: ignore[override]  # the others have fixed ones
        """The provider's sign-in page."""
        if not is_protected(address := read_text(self.discovery, "authorization_endpoint")):
            raise ServiceError(f"{address!r}: not https")
        return address

    def get_default_scope(self) -> list[str]:
        """Ask for the identifier alone."""
        return ["openid"]

    def get_pkce_params(self) -> dict[str, str]:
        """Add the nonce."""
        parameters = super().get_pkce_params()
        return {**parameters, "nonce": _derive_nonce(parameters["code_verifier"])}

    def identify(self, code: str, verifier: str | None) -> str:
        """Return the subject of an ID token that was issued for this very request (OpenID Connect Core, 3.1.3.7)."""
        claims = self._verify(read_text(self._exchange(code, verifier), "id_token"))
        if not constant_time_compare(str(claims["nonce"]), _derive_nonce(verifier or "")):
            raise ServiceError("the ID token has another nonce")
        if claims.get("azp", self.app.client_id) != self.app.client_id:
            raise ServiceError("the ID token was issued to another client")
        return read_text(claims, "sub")

    def check(self) -> None:
        """Read the provider's addresses and keys; the secret can be tried only by signing in."""
        if not (self.authorize_url and read_text(self.discovery, "token_endpoint") and self._fetch_keys()):
            raise ServiceError("the provider has no key for signatures")

    def _exchange(self, code: str, verifier: str | None) -> Answer:
        address = read_text(self.discovery, "token_endpoint")
        form = {"grant_type": "authorization_code", "code": code, "code_verifier": verifier}
        form["redirect_uri"] = self.callback_url
        if "client_secret_post" in (self.discovery.get("token_endpoint_auth_methods_supported") or ()):
            return call(
                "POST", address, data=form | {"client_id": self.app.client_id, "client_secret": self.app.secret}
            )
        credentials = quote_plus(self.app.client_id), quote_plus(self.app.secret)  # RFC 6749, 2.3.1
        return call("POST", address, data=form, auth=credentials)

    def _verify(self, token: str) -> dict[str, Any]:
        try:
            key_id = jwt.get_unverified_header(token).get("kid")  # a provider with one key need not name it
            keys = [key for key in self._fetch_keys() if key_id in (None, key.key_id)]
            if len(keys) != 1:
                raise ServiceError("the ID token names no key of the provider")
            expected: dict[str, Any] = {"issuer": self.company, "audience": self.app.client_id, "leeway": LEEWAY}
            return jwt.decode(token, keys[0].key, ALGORITHMS, options={"require": CLAIMS}, **expected)
        except (jwt.PyJWTError, TypeError) as error:  # TypeError: the key does not fit the algorithm
            raise ServiceError(f"the ID token is not valid: {type(error).__name__}") from None

    def _fetch_keys(self) -> list[jwt.PyJWK]:
        try:
            keys = jwt.PyJWKSet.from_dict(call("GET", read_text(self.discovery, "jwks_uri"))).keys
        except jwt.PyJWTError as error:
            raise ServiceError(f"the provider's keys cannot be read: {type(error).__name__}") from None
        return [key for key in keys if key.public_key_use in (None, "sig")]


def _derive_nonce(verifier: str) -> str:
    """Derive it from the verifier, which is random, stays in the session, and is used once."""
    return salted_hmac("taizhang.nonce", verifier, algorithm="sha256").hexdigest()
