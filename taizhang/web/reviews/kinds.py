"""The kinds of decision that are taken on the page of reviews besides records, in the order of their tabs."""

from taizhang.web.reviews.decisions import DecisionKind

KINDS: tuple[DecisionKind, ...] = ()
