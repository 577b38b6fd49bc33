"""The record of a replacement of the keys."""

from taizhang.domain.encryption.key_sets import KeySet
from taizhang.domain.encryption.models import KeyReplacement
from taizhang.domain.orgs.secrets import seal
from tests.support.factories import orgs

EARLIER_KEYS = KeySet(bytes(48), bytes(16), bytes(32))


def key_replacement() -> KeyReplacement:
    """The keys of the tests have replaced earlier ones."""
    return KeyReplacement.add(
        number=1,
        at=orgs.NOW,
        old_check=EARLIER_KEYS.check_value,
        new_check=KeySet.from_settings().check_value,
        retired=seal(EARLIER_KEYS.hash_keys.serialize()),
    )
