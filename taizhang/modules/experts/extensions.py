"""Add the panel's card and its to-do line."""

from taizhang.modules.experts.additions import read_panel_card
from taizhang.modules.experts.decisions import register_requests
from taizhang.web.cases.cards import register_card

register_requests()
register_card("experts/card.html", read_panel_card)
