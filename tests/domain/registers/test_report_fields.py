"""Documents name the numbers of registers."""

from datetime import date

import pytest

from taizhang.core.cache import request_cache
from taizhang.domain.orgs.models import Placement
from taizhang.domain.registers.report_fields import RegisterParts
from taizhang.domain.reports.fields.catalogue import FieldReader, require_field
from taizhang.domain.reports.fields.scope import Scope, Subject
from taizhang.domain.reports.typesetting.document import Paragraph, plain_text
from taizhang.domain.reports.wording import Wording, fill_wording
from taizhang.kernel.errors import Refused
from taizhang.kernel.periods import Period
from tests.support.factories.orgs import DAY, street
from tests.support.factories.registers import entry, register, step_taken

pytestmark = [pytest.mark.django_db, pytest.mark.slow]


def test_a_document_names_a_number_of_a_register_and_cites_its_entries():
    found = register()
    here = street()
    there = street()
    for place, investment in ((here, 9_000_000), (there, 5)):
        made = entry(found, place, name="园区", tier="provincial", kind="industry", investment=investment)
        step_taken(made, "signed")
    text = "签约{{ register.investment-projects.signed }}个，总投资{{register.investment-projects.signed_yuan}}元。"
    scope = Scope(Placement.objects.get(organization=here), Period.parse("2018-M05"), DAY)
    filled = fill_wording(Wording("情况", (Paragraph((text,)),)), FieldReader(scope))
    assert plain_text(filled.blocks[0].runs) == "签约1个，总投资9,000,000元。"
    cited = filled.citations["register.investment-projects.signed"]
    assert (cited.noun, cited.rows) == ("entry", (here.register_entries.get().pk,))
    with pytest.raises(Refused, match=r"Choose one of: .*register\.investment-projects\.signed"):
        require_field("register.investment-projects.sold", Subject.OFFICE)


def test_a_document_about_an_earlier_month_has_the_numbers_of_its_end_as_the_indicator_has():
    here = street()
    for name, month in (("甲", 4), ("乙", 5)):
        made = entry(register(), here, date(2018, 3, 1), name=name, tier="provincial", kind="industry", investment=9)
        step_taken(made, "signed", date(2018, month, 2))
    field = "register.investment-projects.signed"
    text = "{{FIELD}}，{{indicator:FIELD}}，{{register.investment-projects.key_completion}}".replace("FIELD", field)
    scope = Scope(Placement.objects.get(organization=here), Period.parse("2018-M04"), DAY)
    filled = fill_wording(Wording("情况", (Paragraph((text,)),)), FieldReader(scope))
    assert plain_text(filled.blocks[0].runs) == "1，1，暂无数据"
    assert filled.citations[field].rows == (here.register_entries.get(name="甲").pk,)


def test_all_numbers_of_registers_are_listed_with_one_query(django_assert_num_queries):
    register("building-sites")
    register("welfare-projects")
    with request_cache(), django_assert_num_queries(1):
        parts = dict(RegisterParts())
    assert parts["building-sites.completed"] == ("已投入使用", "In use")
    assert "welfare-projects.district" in parts
