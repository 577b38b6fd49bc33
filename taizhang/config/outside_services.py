"""Read from the environment through which other services people may sign in."""

import os
from typing import Any

from taizhang.config.messages import InstallationError, format_message
from taizhang.kernel.errors import N_
from taizhang.kernel.web_addresses import is_protected

# `company` says whose people are accepted.
VARIABLES = {
    "wecom": {
        "company": "TAIZHANG_WECOM_CORP_ID",
        "client_id": "TAIZHANG_WECOM_AGENT_ID",
        "secret": "TAIZHANG_WECOM_SECRET",
    },
    "dingtalk": {
        "company": "TAIZHANG_DINGTALK_CORP_ID",
        "client_id": "TAIZHANG_DINGTALK_CLIENT_ID",
        "secret": "TAIZHANG_DINGTALK_SECRET",
    },
    "feishu": {
        "company": "TAIZHANG_FEISHU_TENANT_KEY",
        "client_id": "TAIZHANG_FEISHU_APP_ID",
        "secret": "TAIZHANG_FEISHU_SECRET",
    },
    "oidc": {
        "company": "TAIZHANG_OIDC_ISSUER",
        "client_id": "TAIZHANG_OIDC_CLIENT_ID",
        "secret": "TAIZHANG_OIDC_SECRET",
    },
}


def read_outside_services() -> dict[str, dict[str, Any]]:
    """Return the configured services as allauth's SOCIALACCOUNT_PROVIDERS; refuse one that is configured by half."""
    services: dict[str, dict[str, Any]] = {}
    for key, names in VARIABLES.items():
        values = {part: os.environ.get(name, "").strip() for part, name in names.items()}
        if not any(values.values()):
            continue
        if missing := [names[part] for part, value in values.items() if not value]:
            sentence = N_("Signing in through another service is set up only in part. Also set {names}.")
            raise InstallationError(format_message(sentence, names=", ".join(missing)))
        company = values.pop("company")
        services[key] = {"APP": {**values, "name": "", "settings": {"company": company}}}
    if "oidc" in services:
        _check_issuer(services["oidc"]["APP"]["settings"]["company"])
        services["oidc"]["APP"]["name"] = os.environ.get("TAIZHANG_OIDC_NAME", "").strip()
    return services


def _check_issuer(issuer: str) -> None:
    if not is_protected(issuer):
        sentence = N_("{name} is “{value}”. Enter an address that begins with https://.")
        raise InstallationError(format_message(sentence, name=VARIABLES["oidc"]["company"], value=issuer))
