"""A sentence has the outcomes that occur, and no part that is zero."""

import re

import pytest

from taizhang.domain.reports.typesetting.document import Number, Paragraph, Table, plain_text
from taizhang.domain.reports.zero_parts import add_rare_outcomes, drop_zero_parts


@pytest.mark.parametrize(
    ("written", "printed"),
    [
        ("共3个，其中党支部0个，党总支0个，党委3个。", "共3个，其中党委3个。"),
        ("共3名，其中正式党员3名、预备党员0名。", "共3名，其中正式党员3名。"),
        ("本年发展党员0名，转入0名，去世1名，出党0名。", "本年去世1名。"),
        ("本年新建或划入党组织0个，撤并或划出2个。", "本年撤并或划出2个。"),
        ("应完成3项，未登记0项（其中逾期的0项），待审核3项。", "应完成3项，待审核3项。"),
    ],
)
def test_zero_parts_are_left_out(written, printed):
    runs = (Number(run, "movements.part") if run.isdigit() else run for run in re.split(r"(\d+)", written))
    assert plain_text(drop_zero_parts(tuple(runs))) == printed


def test_a_stored_template_gets_the_outcomes_that_occur_once():
    occurs = {"{{duties.doubted}}"}.__contains__
    sentence = add_rare_outcomes(Paragraph(("未登记{{duties.unrecorded}}项。",)), occurs)
    assert add_rare_outcomes(sentence, occurs).text == "未登记{{duties.unrecorded}}项，存疑{{duties.doubted}}项。"
    table = add_rare_outcomes(Table(("未登记",), ((("{{units.unrecorded}}",),),), (4,)), occurs)
    assert (table.heads, table.rows[0][1]) == (("未登记", "存疑"), ("{{units.doubted}}",))
