"""The kinds of decision that are taken on the page of reviews besides records, in the order of their tabs."""

from taizhang.web.reviews.decisions import DecisionKind
from taizhang.web.reviews.exemptions import EXEMPTIONS
from taizhang.web.reviews.finding_objections import FINDING_OBJECTIONS
from taizhang.web.reviews.waivers import WAIVERS

KINDS: tuple[DecisionKind, ...] = (WAIVERS, EXEMPTIONS, FINDING_OBJECTIONS)
