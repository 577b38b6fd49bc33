"""Register what elections add to other pages and to the search box."""

from taizhang.modules.elections import additions, asking
from taizhang.modules.elections.results import decisions, past_decisions
from taizhang.modules.elections.vacancies import lines as vacancies
from taizhang.modules.elections.voting import vote_lines
from taizhang.web.additions import (
    OWN_FACTS,
    gathering_page,
    handover_list,
    home_page,
    members_without_post,
    organization_page,
    year_end_page,
)
from taizhang.web.me.cards import register_lines, register_sheets

home_page.register("election votes", vote_lines.list_votes, order=9, reads=OWN_FACTS)
home_page.register("scrutinized votes", vote_lines.list_scrutinized_votes, order=9, reads=OWN_FACTS)
members_without_post.register("scrutinized votes", vote_lines.list_scrutinized_votes, order=9)
home_page.register("elections", additions.add_to_home, order=10, reads=OWN_FACTS)
handover_list.register("elections", additions.add_to_handover, order=10)
handover_list.register("vacancies", vacancies.add_to_organization, order=10)
home_page.register("vacancies", vacancies.add_to_home, order=10, reads=OWN_FACTS)
decisions.register_results()
gathering_page.register("elections", additions.add_to_gathering, order=10)
organization_page.register("vacancies", vacancies.add_to_organization, order=9)
organization_page.register("elections", additions.add_to_organization, order=10)
year_end_page.register("elections", additions.add_to_year_end, order=10)
register_lines("elections", additions.list_own_lines, order=35)
register_sheets("elections", additions.list_own_sheets)
asking.register()
past_decisions.register()
