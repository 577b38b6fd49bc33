"""Write the fields of a wording as people read them, 〖制度事项·应完成〗, and read them back."""

import re
from collections import Counter
from collections.abc import Mapping

from taizhang.core.cache import per_request
from taizhang.domain.reports.fields.catalogue import FIELD_GROUPS, find_groups
from taizhang.domain.reports.fields.scope import Subject
from taizhang.domain.reports.wording import FIELD
from taizhang.kernel.errors import N_, Refused

NAMED_FIELD = re.compile(r"〖([^〖〗·]+)·([^〖〗]+)〗")


@per_request
def list_field_names() -> Mapping[str, str]:
    """Return the name of each field of reports; in Chinese, as the documents are.

    Registers bring fields whenever they are published. Those with the same label are told apart by their codes.
    """
    groups = find_groups(Subject.OFFICE).items()
    labels = {f"{code}.{part}": f"{group.zh}·{zh}" for code, group in groups for part, (zh, _en) in group.parts.items()}
    uses = Counter(labels.values())
    return {field: f"〖{label}〗" if uses[label] == 1 else f"〖{label} {field}〗" for field, label in labels.items()}


def list_named_fields() -> Mapping[str, str]:
    """Return the field of each name."""
    return {name: field for field, name in list_field_names().items()}


def name_fields(text: str) -> str:
    """Replace the fields of a text with their names; an unknown one stays."""
    names = list_field_names()
    return FIELD.sub(lambda match: names.get(match[1], match[0]), text)


def read_field_names(text: str) -> str:
    """Replace names with their fields; refuse a mistyped one."""
    fields = list_named_fields()
    return NAMED_FIELD.sub(lambda match: _read_name(match, fields), text)


def _read_name(match: re.Match[str], fields: Mapping[str, str]) -> str:
    if match[0] in fields:
        return "{{" + fields[match[0]] + "}}"
    alike = [name for name in fields if name.startswith(f"〖{match[1]}·")]
    raise Refused(
        N_("There is no document field called “{field}”."),
        N_("Choose one of: {known}."),
        code="reports.unknown-field",
        field=match[0],
        known=alike or [FIELD_GROUPS[code].zh for code in find_groups(Subject.OFFICE)],
    )
