"""The operator's rules for accounts, in a sign-in through another service."""

from ipaddress import ip_network

from django.test import Client

from taizhang.core.models import AuditEntry
from taizhang.domain.access.roles import Role
from tests.web.access.outside.signing_in_helpers import LOGIN, PASSWORD, go, is_refused, linked, services, wang  # noqa: F401
from tests.web.cast import hold


def test_a_service_passes_by_an_expired_password_but_no_other_rule(linked, tree, settings):  # noqa: F811
    settings.PASSWORD_DAYS = 90
    assert go("feishu", next="/me/keys/").request["PATH_INFO"] == "/me/keys/"
    by_password = Client().post(LOGIN, {"login": "wang", "password": PASSWORD}, follow=True)
    assert by_password.request["PATH_INFO"] == "/accounts/password/change/"

    settings.STAFF_SECOND_FACTOR = True
    grant = hold(linked, Role.SECRETARY, tree.east_first)
    assert go("feishu").client.get("/me/keys/").url == "/accounts/2fa/totp/activate/"

    settings.ADMIN_NETWORKS = [ip_network("10.1.0.0/24")]
    grant.delete()
    hold(linked, Role.AUDIT_ADMIN, tree.district)
    assert is_refused(go("feishu"), "TAIZHANG_ADMIN_NETWORKS")
    assert AuditEntry.objects.get(verb="access.network-refused").details == {"method": "service"}
