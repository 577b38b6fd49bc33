"""Every route has a name and a gate, and every page and item of the menu has a route."""

from taizhang.domain.access.roles import Permission
from taizhang.web.access.labels import PERMISSION_LABELS
from taizhang.web.ui.menus import navigation
from taizhang.web.ui.pages import PAGES
from tests.support.site_routes import addresses

# Pages that ask nothing of whoever comes: signing in and what surrounds it.
PUBLIC = {
    "outside_sign_in", "outside_callback", "outside_wecom_domain_file",
    "setup", "language", "demo_sign_in", "feeds:feed",
    "help:index", "help:topic", "help:guide", "help:manual", "help:rules", "help:tour",
    "case_new", "case_receipt", "case_summary", "case_receipt_reopening", "case_receipt_rating",
    "registers:certificate_search", "registers:certificate",
    "exams:entrance", "exams:answering", "exams:sitting", "exams:leaving",
    "reports:code", "reviewing:panel", "reviewing:casting", "reviewing:thanks",
    "ballots:code", "ballots:casting", "ballots:thanks", "surveys:answering", "surveys:wishing",
    "rounds:draws", "rounds:draw", "rounds:frame", "rounds:proof", "inspections:script", "api:description",
}  # fmt: skip
# What libraries serve and we only route: each asks for a sign-in itself where it must.
ROUTED = {
    "account_inactive", "account_login", "account_logout", "account_reauthenticate", "account_change_password",
    "mfa_index", "mfa_authenticate", "mfa_reauthenticate", "mfa_activate_totp", "mfa_deactivate_totp",
    "mfa_view_recovery_codes", "mfa_generate_recovery_codes", "mfa_download_recovery_codes",
    "healthz",
}  # fmt: skip


def test_every_address_asks_for_a_permission_or_is_on_the_short_public_list():
    wrong = [
        one.pattern
        for one in addresses()
        if one.name not in ROUTED and (one.gate is None or (one.gate.public and one.name not in PUBLIC))
    ]
    assert wrong == []


def test_the_public_list_is_no_longer_than_it_must_be():
    names = {one.name for one in addresses()}
    assert names >= PUBLIC | ROUTED
    assert {name for name, gate in PAGES.items() if gate.public and name.startswith("taizhang.")} == {
        one.view_name for one in addresses() if one.name in PUBLIC
    }


def test_every_page_has_an_address():
    """A view that is reached by nothing is deleted."""
    reached = {one.view_name for one in addresses()}
    assert [name for name in PAGES if name.startswith("taizhang.") and name not in reached] == []


def test_every_address_has_a_name_of_its_own():
    names = [one.name for one in addresses()]
    assert [name for name in set(names) if not name or (names.count(name) > 1 and name != "gallery")] == []


def test_every_permission_is_told_in_words():
    assert set(PERMISSION_LABELS) == set(Permission)


def test_the_menu_leads_somewhere():
    fixed = {f"/{one.pattern}" for one in addresses() if one.fixed}
    assert [item.url for item in navigation.MENU if item.url not in fixed] == []
