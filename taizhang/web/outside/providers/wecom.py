"""WeCom, through an app that the company has made for itself. It offers neither PKCE nor a nonce."""

from functools import lru_cache
from urllib.parse import urlencode

from taizhang.web.outside.errors import OtherCompany
from taizhang.web.outside.providers.base import Answer, BaseProvider, call, read_text

API = "https://qyapi.weixin.qq.com/cgi-bin"
IN_APP_URL = "https://open.weixin.qq.com/connect/oauth2/authorize"
OWN_BROWSER = "wxwork"  # in User-Agent
STALE_TOKEN = (40014, 42001)  # invalid, expired


class Provider(BaseProvider):
    """A code to scan, or nothing at all to do inside the WeCom app."""

    id = name = "wecom"
    authorize_url = "https://login.work.weixin.qq.com/wwlogin/sso/login"

    def build_address(self, parameters: dict[str, str]) -> str:
        """Return the address; WeCom reads the parameters in this order only."""
        company, agent = {"appid": self.company}, {"agentid": self.app.client_id}
        back, state = {"redirect_uri": parameters["redirect_uri"]}, {"state": parameters["state"]}
        if OWN_BROWSER in self.request.headers.get("User-Agent", "").lower():
            silent = {"response_type": "code", "scope": "snsapi_base"}
            return f"{IN_APP_URL}?{urlencode(company | back | silent | state | agent)}#wechat_redirect"
        return f"{self.authorize_url}?{urlencode({'login_type': 'CorpApp'} | company | agent | back | state)}"

    def identify(self, code: str, verifier: str | None) -> str:
        """Return the user ID, in which case does not matter."""
        answer = self._ask_who(code)
        if answer.get("errcode") in STALE_TOKEN:
            fetch_token.cache_clear()
            answer = self._ask_who(code)
        if answer.get("openid") and not answer.get("userid"):
            raise OtherCompany("not a member of the company")
        user_id = read_text(answer, "userid")
        if "/" in user_id:
            raise OtherCompany("a member of a connected company")
        return user_id.lower()

    def check(self) -> None:
        """Ask for the app's token."""
        fetch_token(self.company, self.app.secret)

    def _ask_who(self, code: str) -> Answer:
        query = {"access_token": fetch_token(self.company, self.app.secret), "code": code}
        return call("GET", f"{API}/auth/getuserinfo", params=query)


@lru_cache(maxsize=1)  # WeCom blocks apps that ask for it each time; it stays in memory only
def fetch_token(company: str, secret: str) -> str:
    """Return the token of the app."""
    return read_text(call("GET", f"{API}/gettoken", params={"corpid": company, "corpsecret": secret}), "access_token")
