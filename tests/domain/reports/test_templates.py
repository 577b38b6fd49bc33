"""An office words its documents in Word: what it changes is kept, fields are checked, the nearest office counts."""

from dataclasses import replace

import pytest

from taizhang.domain.orgs.names import placement
from taizhang.domain.reports.actions.templates import publish_template, withdraw_template
from taizhang.domain.reports.documents import apply_template, find_kind, list_kinds
from taizhang.domain.reports.templates import read_template_file, write_template_file
from taizhang.kernel.errors import Refused
from tests.support.factories import records
from tests.support.factories import reports as make

pytestmark = [pytest.mark.django_db, pytest.mark.slow]


@pytest.fixture
def branch():
    return records.branch()


@pytest.mark.parametrize("code", ["monthly-report", "minutes"])
def test_what_goes_out_as_a_word_file_comes_back_as_it_was(code):
    words = list_kinds()[code].wording
    back = read_template_file(write_template_file(words))
    assert back.title == words.title
    assert without_widths(back) == without_widths(words)


def without_widths(words):
    """Columns come back in whole centimetres."""
    return [replace(block, widths=()) if hasattr(block, "widths") else block for block in words.blocks]


@pytest.mark.parametrize(("file", "code"), [(b"%PDF-1.7", "templates.no-word"), (b"", "templates.no-word")])
def test_what_is_no_word_file_is_called_so(file, code):
    with pytest.raises(Refused) as refusal:
        read_template_file(file)
    assert refusal.value.code == code


def test_a_version_counts_once_published_for_all_below_until_it_is_withdrawn(branch):
    kind = find_kind("monthly-report")
    day = make.JUNE.date()
    template = make.template(branch.street.organization, title="{{office.short}}的一个月")

    def title() -> str:
        return apply_template(kind, placement(branch.organization, day), day).wording.title

    assert title() == kind.wording.title
    publish_template(template=template, by=make.hand())
    assert title() == "{{office.short}}的一个月"
    assert make.report(branch).title.endswith("的一个月")
    withdraw_template(template=template, by=make.hand())
    assert title() == kind.wording.title
    with pytest.raises(Refused) as refusal:
        publish_template(template=template, by=make.hand())
    assert refusal.value.code == "templates.withdrawn"
