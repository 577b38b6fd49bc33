"""Passwords are hashed with Argon2id in bounded memory, and those with the earlier hash keep working."""

from concurrent.futures import ThreadPoolExecutor
from threading import Barrier, BrokenBarrierError

import pytest
from django.contrib.auth.hashers import Argon2PasswordHasher, PBKDF2PasswordHasher
from django.test import Client

from taizhang.config import settings as product
from taizhang.domain.access.actions.recoveries import issue_code
from taizhang.domain.access.hashers import MOST_AT_ONCE, EarlierHasher, PasswordHasher
from taizhang.domain.access.models import Account
from tests.support.factories.orgs import SEED
from tests.support.scenarios.district import district

PASSWORD = "Taizhang-2018"


@pytest.fixture
def hashed(settings, monkeypatch):
    """Use the product's hashers at a small cost, and list the kinds of hash that are calculated."""
    settings.PASSWORD_HASHERS = product.PASSWORD_HASHERS
    monkeypatch.setattr(PasswordHasher, "memory_cost", 8)
    monkeypatch.setattr(EarlierHasher, "iterations", 10)
    kinds = []

    def count(hasher, name):
        method = getattr(hasher, name)
        monkeypatch.setattr(hasher, name, lambda *given: kinds.append(hasher.algorithm) or method(*given))

    for hasher, name in ((PasswordHasher, "encode"), (PasswordHasher, "verify"), (EarlierHasher, "encode")):
        count(hasher, name)
    return kinds


def store(account, hasher):
    Account.objects.filter(pk=account.pk).update(password=hasher.encode(PASSWORD, hasher.salt()))


def sign_in(name, password):
    return Client().post("/accounts/login/", {"login": name, "password": password}).status_code == 302


def test_a_new_hash_has_at_least_the_settings_of_owasp():
    hasher = PasswordHasher()
    stored = hasher.encode(PASSWORD, hasher.salt())
    assert product.PASSWORD_HASHERS[0].endswith(".PasswordHasher")
    assert stored.startswith("argon2$argon2id$v=19$m=19456,t=4,p=1$")
    assert [hasher.verify(word, stored) for word in (PASSWORD, f"{PASSWORD}x")] == [True, False]


def test_only_a_few_hashes_are_calculated_at_once(monkeypatch):
    def meet(parties):
        barrier = Barrier(parties, timeout=30 if parties <= MOST_AT_ONCE else 0.2)
        monkeypatch.setattr(Argon2PasswordHasher, "verify", lambda *_given: barrier.wait())
        with ThreadPoolExecutor(parties) as pool:
            list(pool.map(PasswordHasher().verify, [PASSWORD] * parties, [""] * parties))

    meet(MOST_AT_ONCE)
    with pytest.raises(BrokenBarrierError):
        meet(MOST_AT_ONCE + 1)


@pytest.mark.parametrize("password", [PASSWORD, "", "台账\0" * 50])
def test_the_earlier_hash_is_that_of_django(password):
    hasher = EarlierHasher()
    salt = hasher.salt()
    stored = PBKDF2PasswordHasher().encode(password, salt, 10)
    assert hasher.encode(password, salt, 10) == stored
    assert not hasher.verify(f"{password}x", stored)
    assert hasher.iterations == PBKDF2PasswordHasher.iterations


def test_every_refusal_costs_the_same_hashes_until_the_last_earlier_one_is_replaced(db, hashed):
    cast = district()
    store(cast.secretary, EarlierHasher())
    store(cast.recorder, PasswordHasher())
    issue_code(account=cast.member, by=SEED)
    names = [cast.secretary.username.upper(), cast.recorder.username, cast.member.username, "nobody"]

    def refuse(name):
        hashed.clear()
        assert not sign_in(name, "wrong")
        return sorted(hashed)

    assert list(map(refuse, names)) == [["argon2", "pbkdf2_sha256"]] * 4
    assert sign_in(cast.secretary.username, PASSWORD)
    assert Account.objects.get(pk=cast.secretary.pk).password.startswith("argon2$")
    assert list(map(refuse, names)) == [["argon2"]] * 4
