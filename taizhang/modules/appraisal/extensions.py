"""Register what appraisals add to home pages, gatherings, duties, the roster, a member's page and the search box."""

from django.utils.translation import gettext_lazy as _

from taizhang.modules.appraisal import additions, asking, columns, own, past_decisions, vote_lines
from taizhang.modules.appraisal.views.own import render_score
from taizhang.web.additions import FACTS, OWN_FACTS, duty_page, gathering_page, handover_list, home_page
from taizhang.web.me.cards import register_lines, register_sheets
from taizhang.web.orgs.people.columns import ModuleColumn, register_column
from taizhang.web.points.member_scores import Scorer, register_scorer

home_page.register("appraisal votes", vote_lines.list_votes, order=9, reads=OWN_FACTS)
home_page.register("appraisal", additions.add_to_home, order=50, reads=FACTS)
handover_list.register("appraisal", additions.add_to_handover, order=50)
gathering_page.register("appraisal", additions.add_to_gathering, order=50)
duty_page.register("appraisal", additions.add_to_duty, order=50)
register_lines("appraisal", own.list_lines, order=50)
register_sheets("appraisal", own.list_sheets)
register_scorer(Scorer(own.describe_score, render_score))
register_column(ModuleColumn("last_talk", _("Last talk"), columns.read_talks, order=10))
asking.register()
past_decisions.register()
