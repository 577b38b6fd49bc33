"""Sign-in slips: made by the system administrator, shown once, and good for choosing a password."""

import json
import re
from datetime import timedelta

import pytest
from django.test import Client
from lxml import html

from taizhang.domain.access.actions.accounts import CODE_LIFETIME, open_accounts_for_posts
from taizhang.domain.access.models import Account
from taizhang.domain.access.roles import Role
from taizhang.domain.orgs.actions.posts import PostEntry, appoint_people
from taizhang.domain.orgs.kinds import PostKind
from taizhang.domain.orgs.names import placement
from tests.domain.access.helpers import add_grant, add_user
from tests.support.factories import access, orgs
from tests.support.factories.access import actor

pytestmark = pytest.mark.slow
OWN = "红旗渠-1960-水长流"


@pytest.fixture
def newcomer(cast, settings) -> Account:
    settings.TODAY = orgs.DAY
    person = orgs.person(cast.second, name="吕秀兰")
    posts = appoint_people(entries=[PostEntry(person, cast.second, PostKind.PUBLICITY, orgs.FOUNDED)], by=orgs.SEED)
    [account] = open_accounts_for_posts(posts=posts, by=actor(cast.district_officer))
    return account


def made(client: Client, **chosen: object) -> dict[str, str]:
    """The codes that the page of new slips shows, by account."""
    page = client.post("/accounts-admin/slips/", {"under": "", **chosen}).content.decode()
    return json.loads(re.search(r'name="codes" value="([^"]+)"', page)[1].replace("&#34;", '"'))


def signed_in_with(code: str) -> Client:
    client = Client()
    client.post("/accounts/login/", {"login": "lvxiulan", "password": code})
    return client


def test_the_page_says_how_many_wait_and_prints_their_slips(signed_in, newcomer):
    client = signed_in("system_admin")
    codes = made(client)
    assert str(newcomer.pk) in codes
    printed = client.post("/accounts-admin/slips/printed/", {"codes": json.dumps(codes)})
    assert printed.content.startswith(b"%PDF")
    assert printed.headers["Cache-Control"] == "no-store"


def test_whoever_signs_in_with_a_code_chooses_a_password_before_anything_else(signed_in, newcomer):
    code = made(signed_in("system_admin"))[str(newcomer.pk)]
    client = signed_in_with(code)
    assert client.get("/ledger/?view=records").url == "/accounts/first-password/"
    weak = client.post("/accounts/first-password/", {"password": "12345678", "again": "12345678"})
    assert "tz-alert-wrong" in weak.content.decode()
    assert client.post("/accounts/first-password/", {"password": OWN, "again": OWN}).url == "/"
    assert client.get("/ledger/?view=records").status_code == 200
    assert signed_in_with(code).get("/ledger/?view=records").url.startswith("/accounts/login/")


def test_a_code_that_is_too_old_opens_nothing(signed_in, newcomer):
    code = made(signed_in("system_admin"))[str(newcomer.pk)]
    Account.objects.filter(pk=newcomer.pk).update(code_until=orgs.NOW - CODE_LIFETIME - timedelta(days=1))
    assert signed_in_with(code).get("/ledger/?view=records").url.startswith("/accounts/login/")


def test_slips_that_nobody_holds_are_not_printed(signed_in, newcomer):
    answer = signed_in("system_admin").post("/accounts-admin/slips/printed/", {"codes": "[1]"})
    assert answer.status_code in (303, 422)


def test_a_new_account_leaves_the_slips_of_others_valid(signed_in, cast, newcomer):
    client = signed_in("system_admin")
    code = made(client)[str(newcomer.pk)]
    second = str(access.account().pk)
    third = str(access.account().pk)
    assert made(client, account=second).keys() == {second}
    assert made(client).keys() == {third}
    assert signed_in_with(code).get("/ledger/?view=records").url == "/accounts/first-password/"
    assert made(client, again="on").keys() == {str(newcomer.pk), second, third}


def test_the_slips_of_a_street_are_for_those_who_have_a_role_in_it(signed_in, cast, newcomer):
    add_grant(add_user("elsewhere"), Role.RECORDER, cast.unit_branch)
    client = signed_in("system_admin")
    paths = html.fromstring(client.get("/accounts-admin/slips/").text).xpath("//*[@name='under']//@value")
    street, unit = (placement(office, orgs.DAY).path for office in (cast.street, cast.unit))
    assert set(paths) == {"", street, unit}
    assert made(client, under=street).keys() == {str(newcomer.pk)}


def test_an_expired_slip_counts_as_none(signed_in, newcomer):
    Account.objects.filter(pk=newcomer.pk).update(code_until=orgs.NOW - timedelta(days=2))
    assert made(signed_in("system_admin")).keys() == {str(newcomer.pk)}


@pytest.mark.parametrize(
    ("public", "host", "printed"),
    [
        ("https://dangjian.example", "127.0.0.1:8000", "https://dangjian.example"),
        ("", "taizhang.example:8000", "http://taizhang.example:8000"),
        *(("", host, None) for host in ("127.0.0.1:8000", "localhost", "[::1]:8000")),
    ],
)
def test_a_slip_has_an_address_that_works_elsewhere_or_none(signed_in, newcomer, settings, public, host, printed):
    settings.SITE_URL = public
    settings.ALLOWED_HOSTS = ["*"]
    page = signed_in("system_admin").post("/accounts-admin/slips/", {"under": ""}, headers={"host": host}).text
    addresses = re.findall(r">\s*(https?://[^<\s]+)", page)
    assert addresses == ([printed] if printed else []) and ("TAIZHANG_URL" in page) is (printed is None)
