"""Small registers for tests of one kind of field."""

from taizhang.domain.registers.definitions.reader.files import parse_definition

HEAD = """
register: {code}
version: {version}
title: {{zh: 试用台账}}
basis: {{document: 试用办法}}
valid: {{from: 2018-01-01, to: 2027-12-31}}
of: organization
kept_by: [street, community, branch]
key: {key}
fields:
  name: {{type: text, required: true, label: {{zh: 名称}}}}
"""


def define(*fields, rest="", code="trial", version=1, key="name"):
    """A definition with a name and these fields, each a line of its file."""
    text = HEAD.format(code=code, version=version, key=key) + "".join(f"  {line}\n" for line in fields) + rest
    return parse_definition(text.encode(), "trial.yaml")
