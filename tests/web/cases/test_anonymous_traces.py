"""What an anonymous case sets in motion tells its hour and no more."""

from datetime import timedelta

from taizhang.domain.cases.actions.cases import answer_case, reopen_case
from taizhang.domain.cases.queries import build_anonymous_actor
from taizhang.domain.notices.kinds import Kind
from taizhang.domain.notices.models import Notice
from taizhang.domain.notices.wording import RULES
from tests.support.factories import cases
from tests.support.scenarios.district import actor


def test_notices_of_filing_and_reopening_have_random_identifiers(town):
    case = cases.anonymous(about=town.first.pk)
    later = cases.AT + timedelta(days=1, minutes=17)
    Notice.objects.update(read_at=later)
    answer_case(case=case, words="下月起只报一次。", by=actor(town.street_officer, later))
    reopen_case(case=case, words="还是报了两次。", by=build_anonymous_actor(later))
    notices = Notice.objects.filter(about_id=case.pk, person=town.street_officer.person)
    assert [(notice.pk.version, notice.at.minute) for notice in notices] == [(4, 0), (4, 0)]


def test_no_message_leaves_at_the_moment_of_filing():
    """An urgent notice would be delivered at once, by a row that is identified by its millisecond."""
    assert not RULES[Kind.CASE_OPENED].urgent
