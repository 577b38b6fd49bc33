"""Write the fields of a wording as people read them, 〖制度事项·应完成〗, and read them back."""

import re
from collections.abc import Mapping
from functools import cache

from taizhang.domain.reports.fields.catalogue import FIELD_GROUPS, find_groups
from taizhang.domain.reports.fields.scope import Subject
from taizhang.domain.reports.wording import FIELD
from taizhang.kernel.errors import N_, Refused

NAMED_FIELD = re.compile(r"〖([^〖〗·]+)·([^〖〗]+)〗")


@cache
def list_field_names() -> Mapping[str, str]:
    """Return the name of each field of reports; in Chinese, as the documents are."""
    groups = find_groups(Subject.OFFICE).items()
    return {
        f"{code}.{part}": f"〖{group.zh}·{zh}〗" for code, group in groups for part, (zh, _en) in group.parts.items()
    }


@cache
def list_named_fields() -> Mapping[str, str]:
    """Return the field of each name."""
    return {name: field for field, name in list_field_names().items()}


def name_fields(text: str) -> str:
    """Replace the fields of a text with their names; an unknown one stays."""
    return FIELD.sub(lambda match: list_field_names().get(match[1], match[0]), text)


def read_field_names(text: str) -> str:
    """Replace names with their fields; refuse a mistyped one."""
    return NAMED_FIELD.sub(_read_name, text)


def _read_name(match: re.Match[str]) -> str:
    if match[0] in list_named_fields():
        return "{{" + list_named_fields()[match[0]] + "}}"
    alike = [name for name in list_named_fields() if name.startswith(f"〖{match[1]}·")]
    raise Refused(
        N_("There is no document field called “{field}”."),
        N_("Choose one of: {known}."),
        code="reports.unknown-field",
        field=match[0],
        known=alike or [FIELD_GROUPS[code].zh for code in find_groups(Subject.OFFICE)],
    )
