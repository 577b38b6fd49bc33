"""Two exports changed their layout after version 0.12. Programs that read them by position can ask for that one."""

from django.http import HttpRequest

from taizhang.kernel.errors import N_, Refused

FORMER_VERSION = "0.12"


def asks_for_former_layout(request: HttpRequest) -> bool:
    """Tell whether a request has `version=0.12`; refuse another version instead of sending other columns."""
    version = request.GET.get("version", "")
    if version not in ("", FORMER_VERSION):
        raise Refused(
            N_("The only earlier layout of this export is that of version {version}."),
            code="exports.version",
            version=FORMER_VERSION,
        )
    return bool(version)
