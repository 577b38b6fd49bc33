"""Programs rely on the codes of refusals, and on the limits of calculated numbers."""

from pathlib import Path

import pytest

import taizhang
from taizhang.domain.registers.definitions.reader.files import load_definition
from taizhang.domain.registers.values.validation import describe_values
from taizhang.packs import REGISTERS
from tests.operation.releases.refusal_codes import extract_codes
from tests.support.plugins.record import Record

pytestmark = pytest.mark.slow


def test_the_codes_of_refusals_are_those_of_the_record(programs_record: Record) -> None:
    codes = extract_codes(path.read_bytes() for path in Path(taizhang.__file__).parent.rglob("*.py"))
    programs_record.compare("refusal_codes", {code: {} for code in codes})


def test_a_code_is_found_however_it_is_passed_but_not_where_it_is_only_compared():
    source = b"""
CODE = "a.constant"
Refused(rule, code=CODE)
Refused(rule, code="a.this" if is_this else "a.that")
Refused(rule, code=f"a.confirm-{key}")
api_error(409, "a.positional", rule)
cursor.problem(rule, remedy, code="reason")
CONFLICTS = frozenset({"a.compared"})
"""
    assert extract_codes([source]) == {"a.constant", "a.this", "a.that", "a.confirm-*", "a.positional", "*.reason"}


def test_the_schema_of_a_calculated_number_has_its_limits():
    fields = load_definition(REGISTERS / "volunteer-stations.yaml").logs["activities"].fields
    number = describe_values(fields)["properties"]["hours"]["anyOf"][0]
    assert number == {"type": "number", "minimum": -(10**14), "maximum": 10**14}
