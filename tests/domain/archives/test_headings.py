"""The sheets and headings of an archive's own workbooks are a promise, like those of other exports."""

from io import BytesIO

import pytest
from openpyxl import load_workbook

from taizhang.domain.assessments.models import Stage
from tests.domain.archives.making import make, unpack
from tests.support.factories import assessments, schemes

PROMISED = {
    "收录文件": ("组织", "内容类别", "档案内路径", "字节数", "SHA-256", "备注"),
    "未收录": ("组织", "内容类别", "未收录的内容", "未收录的原因"),
    "组织": ("组织", "代码", "档案内路径", "备注"),
    "考核结果": ("周期", "考核方案", "组织", "得分", "等次", "阶段"),
}


@pytest.mark.usefixtures("as_text")
def test_the_catalogue_and_the_results_have_the_promised_headings(cast):
    published = assessments.assessment(organization=cast.district, scheme=schemes.published(), stage=Stage.PUBLISHED)
    assessments.result(published, cast.first)
    files = unpack(make(cast.first, cast.secretary))
    books = (load_workbook(BytesIO(files[name])) for name in ("档案目录.xlsx", "考核结果.xlsx"))
    assert {sheet.title: next(sheet.values) for book in books for sheet in book} == PROMISED
