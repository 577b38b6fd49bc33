"""Each route that the phones' site could publish has a decision. test_nginx.py checks that nginx follows them."""

from tests.operation.deploy.helpers import PUBLISHED
from tests.support.site_routes import addresses

PREFIXES = (
    "vote/",
    "panel/",
    "survey/",
    "exam/",
    "cases/new/",
    "cases/summary/",
    "cases/receipt/",
    "certificates/",
    "language/",
    "static/",
)
# These need no sign-in either, but are for staff.
WITHHELD = {
    *("setup", "demo_sign_in", "outside_sign_in", "outside_callback", "outside_wecom_domain_file"),
    "api:description",
    *("help:index", "help:guide", "help:manual", "help:rules", "help:tour"),
    *("feeds:feed", "reports:code"),
    *("rounds:draws", "rounds:draw", "rounds:frame", "rounds:proof", "inspections:script"),
}


def test_every_route_under_a_published_prefix_or_without_sign_in_has_a_decision():
    routes = [
        route for route in addresses() if route.pattern.startswith(PREFIXES) or (route.gate and route.gate.public)
    ]
    undecided = {route.name for route in routes} ^ (PUBLISHED | WITHHELD)
    assert undecided == set(), "Decide in this file and in deploy/nginx-phones.conf whether phones may reach it."


def test_no_published_route_needs_a_sign_in():
    assert [route.name for route in addresses() if route.name in PUBLISHED and not route.gate.public] == []
