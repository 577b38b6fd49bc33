"""The notice of a finding asks only for what is still to be done."""

from datetime import date

import pytest

from taizhang.domain.inspections.findings.actions.findings import withdraw_finding
from taizhang.domain.inspections.findings.responsible_office import reload_finding
from taizhang.domain.reports.finding_notices import compose_notice
from tests.support.factories import inspections
from tests.support.factories.orgs import SEED

pytestmark = pytest.mark.django_db
JUNE = date(2018, 6, 4)


def read(finding, on=JUNE) -> str:
    document = compose_notice(reload_finding(finding), "公开栏按时更新", ["停留在去年十月"], on)
    return document.title + "".join(block.text for block in document.blocks)


def test_it_states_the_finding_its_basis_and_the_last_day_until_it_is_withdrawn():
    finding = inspections.finding(due_on=date(2018, 7, 2))
    for words in (finding.words, "停留在去年十月。", "要求：公开栏按时更新。", "请于2018年7月2日前完成整改。"):
        assert words in read(finding)
    assert "现已逾期" in read(finding, date(2018, 7, 3))
    withdraw_finding(finding=finding, because="看错了", by=SEED)
    text = read(finding)
    assert text.startswith("整改通知书（已撤销）")
    assert text.endswith("无需整改。撤销原因：看错了。")


def test_a_closed_finding_asks_for_nothing():
    text = read(inspections.closed())
    assert text.startswith("整改通知书（已销号）")
    assert "请" not in text
