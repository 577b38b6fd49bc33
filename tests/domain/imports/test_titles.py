"""The title of an import stays short, however many files it has."""

import pytest
from django.utils import translation

from taizhang.domain.orgs.models import ImportRun


@pytest.mark.parametrize(
    ("names", "title"),
    [(["一、二支部.xlsx"], "一、二支部.xlsx"), (["一、二支部.xls"] * 7, "7个文件"), (["名册.csv"] * 40, "多个文件")],
)
def test_several_files_are_counted_instead_of_named(names, title):
    with translation.override("zh-hans"):
        assert ImportRun(file_name="、".join(names)[-200:]).title == title
