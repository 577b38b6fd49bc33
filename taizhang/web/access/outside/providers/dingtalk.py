"""DingTalk, through an app that the company has made for itself. It offers neither PKCE nor a nonce."""

from taizhang.web.access.outside.errors import OtherCompany
from taizhang.web.access.outside.providers.base import BaseProvider, call, read_text

API = "https://api.dingtalk.com/v1.0"


class Provider(BaseProvider):
    """Any user of DingTalk can come back with a code; the token says as a member of which company."""

    id = name = "dingtalk"
    authorize_url = "https://login.dingtalk.com/oauth2/auth"
    code_parameter = "authCode"

    def get_default_scope(self) -> list[str]:
        """Ask for the company too."""
        return ["openid", "corpid"]

    def get_auth_params(self) -> dict[str, str]:
        """Propose the company."""
        return {"prompt": "consent", "corpId": self.company}

    def identify(self, code: str, verifier: str | None) -> str:
        """Return the ID that the person has in all apps of the company."""
        app = {"clientId": self.app.client_id, "clientSecret": self.app.secret}
        body = {**app, "code": code, "grantType": "authorization_code"}
        answer = call("POST", f"{API}/oauth2/userAccessToken", json=body)
        headers = {"x-acs-dingtalk-access-token": read_text(answer, "accessToken")}
        if answer.get("corpId") != self.company:
            raise OtherCompany(f"corpId is {answer.get('corpId')!r}")
        return read_text(call("GET", f"{API}/contact/users/me", headers=headers), "unionId")

    def check(self) -> None:
        """Ask for the app's token."""
        body = {"appKey": self.app.client_id, "appSecret": self.app.secret}
        read_text(call("POST", f"{API}/oauth2/accessToken", json=body), "accessToken")
