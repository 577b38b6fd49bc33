"""Suggest the code of a new organisation."""

from taizhang.domain.orgs.inputs import CODE
from taizhang.domain.orgs.models import Organization


def suggest_code(parent: Organization | None) -> str:
    """Return the code of `parent` with the next number that no organisation has had, such as 410103001001-04.

    Return "" if there is no parent, or if that code would be too long.
    """
    if parent is None:
        return ""
    prefix = f"{parent.code}-"
    codes = Organization.objects.filter(code__startswith=prefix).values_list("code", flat=True)
    endings = (code.removeprefix(prefix) for code in codes)
    last = max((int(ending) for ending in endings if ending.isdecimal()), default=0)
    code = f"{prefix}{last + 1:02}"
    return code if len(code) <= CODE.max_length else ""
