"""Passwords are stored exactly as Django's own hasher stores them."""

import pytest
from django.contrib.auth.hashers import PBKDF2PasswordHasher

from taizhang.domain.access.hashers import PasswordHasher


@pytest.mark.parametrize(("password", "iterations"), [("Taizhang-2018", None), ("", 10), ("台账\0" * 50, 10)])
def test_a_password_has_the_same_hash_as_with_djangos_hasher(password, iterations):
    hasher = PasswordHasher()
    salt = hasher.salt()
    stored = PBKDF2PasswordHasher().encode(password, salt, iterations)
    assert hasher.encode(password, salt, iterations) == stored
    assert not hasher.verify(f"{password}x", stored)
