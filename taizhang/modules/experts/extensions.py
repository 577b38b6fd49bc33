"""Add the panel's card and its to-do line."""

from taizhang.modules.experts.additions import list_requests, read_panel_card
from taizhang.web.additions import FACTS, home_page
from taizhang.web.cases.cards import register_card

home_page.register("experts", list_requests, order=7, reads=FACTS)
register_card("experts/card.html", read_panel_card)
