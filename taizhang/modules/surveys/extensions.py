"""Add surveys to the ratings page, the home pages, a member's own page and the verification of reports."""

from taizhang.modules.surveys import additions, past_decisions, reports, step_lines
from taizhang.modules.surveys.models import Survey
from taizhang.modules.surveys.views import lists
from taizhang.web.additions import handover_list, home_page, organization_page
from taizhang.web.assessments.review_meetings.ratings import register_rating_part
from taizhang.web.me.cards import register_lines
from taizhang.web.reports.views.verification import RowSource, register_row_source

HOME_TABLES = ("ballots_ballot", "surveys_survey")  # The tables that the survey lines on home pages read.

register_rating_part(lists.SURVEYS, lists.build_rating_part())
home_page.register("surveys", additions.add_to_home, order=60, reads=HOME_TABLES)
handover_list.register("surveys", additions.add_to_handover, order=60)
home_page.register("own surveys", step_lines.list_own_surveys, order=60, reads=HOME_TABLES)
home_page.register("held surveys", step_lines.list_held_surveys, order=60)  # It reads grants, so it is not cached.
organization_page.register("surveys", additions.add_to_organization, order=60)
register_lines("surveys", additions.list_own_lines, order=60)
rows = Survey.objects.select_related("ballot")
register_row_source(reports.NOUN, RowSource(rows, lambda survey, _request: str(survey), "audience", "last_day"))
past_decisions.register()
