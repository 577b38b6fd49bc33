"""How pages of schemes speak: what is new, which version says what, from which day, without a gap between signs."""

import pytest

from taizhang.kernel.period_kind import Kind
from taizhang.kernel.periods import Period
from taizhang.web.assessments.schemes.what_if import list_trial_periods
from tests.support.factories.orgs import SEED
from tests.support.factories.schemes import publish_first_versions
from tests.web.assessments.schemes.drafting import here, read

pytestmark = pytest.mark.slow


@pytest.fixture
def defaults(town):
    """The three default schemes in force."""
    publish_first_versions(by=SEED)


def test_two_versions_stand_under_their_own_names(defaults, officer):
    page = read(officer, "/schemes/quarter/1/comparison/?with=month.1")
    assert "新增" in page
    assert "新下达" not in page
    assert "“现行”" not in page
    assert page.count("月度考核办法第1版") > 1


def test_a_line_folded_between_signs_leaves_no_gap(defaults, officer):
    page = read(officer, "/schemes/year/1/")
    assert "扣分据实，一票否决" in page
    assert "平均周期" not in page  # “各月平均” says of which


def test_the_first_period_is_chosen_by_its_name(officer, draft):
    assert "selected>2018年第3季度</option>" in read(officer, here(draft, "publication/"))


def test_the_choice_of_the_period_says_which_one_is_tried(officer, draft):
    assert '<option value="" selected>2018年第2季度</option>' in read(officer, here(draft, "what-if/"))


@pytest.mark.parametrize(("chosen", "listed"), [(None, False), ("2018-Q2", True), ("2018-Q1", False)])
def test_the_running_period_stands_in_the_choice_once_unless_it_is_named(chosen, listed):
    asked = Period.parse(chosen) if chosen else None
    found = list_trial_periods(Kind.QUARTER, Period.parse("2018-Q2").last, asked)
    assert found[0] == ("", "2018年第2季度")
    assert ("2018-Q2" in [code for code, _label in found]) is listed
