"""Whatever a register's definition says, its pages open and its workbooks can be taken out."""

from random import Random
from typing import Any

import pytest

from taizhang.domain.registers.definitions.field_type import FieldType
from taizhang.domain.registers.definitions.fields import CHOICE_TYPES, NUMBERS, SEVERAL
from tests.support.factories.entry_values import TRICKY
from tests.support.factories.register_lists import column, own_list, rows
from tests.support.scenarios.district import browser_of
from tests.web.registers.helpers import at

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
# What lists, filters, templates, models and queries call their own things.
CODES = (
    *("step", "due", "light", "org_short", "state", "name", "values", "row", "pk", "sort", "q", "items", "keys"),
    *("contains", "period", "a__b", "end_", "urgency"),
)
LABELS = ("编号", "序号", "党组织", "环节", "名称", "合计", "金额（万元）", "完成率（%）", "<b>备注</b>", "{period}")
ODD_CELLS = ("", "未报", "<i>—</i>")
PAGES = ("", "?view=board", "?view=timeline", "?view=chart", "?format=print", "?format=xlsx", "?marked=*")
SIZES = (1, 2, 9, 9, 20, 20, 100)


def make_field(random: Random, label: str, kind: FieldType) -> dict[str, Any]:
    more: dict[str, Any] = {"register": "list0"} if kind is FieldType.ENTRY else {}
    if kind in NUMBERS:
        more = random.choice([{}, {"unit": "万元"}, {"summed": False}])
    return column(label, kind.value, *(("水、电", "气") if kind in CHOICE_TYPES else ()), **more)


def make_list(random: Random, size: int, variant: int) -> dict[str, Any]:
    """The parts of a definition; its key is one field, several, a period or none, and stands among the last."""
    kinds = [*random.sample(list(FieldType), len(FieldType)), *random.choices(list(FieldType), k=size)][: size - 1]
    codes = [*random.sample(CODES, len(CODES)), *(f"f{number}" for number in range(size))][:size]
    labels = [*random.sample(LABELS, len(LABELS)), *(f"第{number}项" for number in range(size))]
    fields = {code: make_field(random, label, kind) for code, label, kind in zip(codes, labels, kinds, strict=False)}
    fields[codes[-1]] = column("事项", required=True)
    parts = [code for code, kind in zip(codes, kinds, strict=False) if kind not in SEVERAL][-1:]
    key = [{"key": codes[-1]}, {"journal": True}, {"key": [*parts, codes[-1]]}, {"key": codes[-1], "period": "when"}]
    if "period" in key[variant % len(key)]:
        fields["when"] = column("期间", "month")
    steps = {
        "begun": {"label": {"zh": "开工"}},
        "done": {"label": {"zh": "完工"}, "within": {"after": "begun", "days": 9}},
    }
    watched = {"steps": steps, "lights": {"red": {"if": "late(days=0)"}}} if variant % 3 else {}
    return {"fields": fields, "sensitive": True, **key[variant % len(key)], **watched}


def make_row(random: Random, fields: dict[str, Any], number: int) -> list[Any]:
    cells = {"choice": ("水、电",), "choices": ("水、电；气",), **TRICKY}
    row = (random.choice([*cells.get(field["type"], ()), random.choice(ODD_CELLS)]) for field in fields.values())
    return [
        f"事项{number}" if field.get("required") else cell for field, cell in zip(fields.values(), row, strict=True)
    ]


@pytest.mark.parametrize(("variant", "size"), list(enumerate(SIZES)))
def test_every_register_opens_its_list_entry_board_print_settings_and_exports(town, variant, size):
    random = Random(variant)
    browser = browser_of(town.district_officer)
    content = make_list(random, size, variant)
    kept = own_list(code="list0", **content)
    entries = rows(kept, town.street, *(make_row(random, content["fields"], number) for number in range(4)))
    filtered = "&".join(f"field_{code}=2018-05-02" for code in content["fields"])
    addresses = [at("entries", kept.code) + page for page in (*PAGES, f"?{filtered}")]
    addresses += [at("workbook", kept.code), at("workbook", kept.code) + "?empty", at("settings", kept.code)]
    for address in (*addresses, at("entry", entries[0].pk)):
        assert browser.get(address).status_code == 200, address
    page = browser.get(at("entries", kept.code)).content.decode()
    assert all(at("entry", entry.pk) in page for entry in entries)
    assert "<i>—" not in page
