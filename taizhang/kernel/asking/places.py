"""Derive the names by which people call an organisation."""

import re
from collections.abc import Iterable

from taizhang.kernel.asking.vocabulary import SHARED, normalize
from taizhang.kernel.tables.values import in_digits

SHORTENINGS = [(re.compile(pattern), replacement) for pattern, replacement in SHARED["places"]["shortenings"]]
ORDINAL = re.compile(SHARED["places"]["ordinal"])


def list_spoken_names(names: Iterable[str]) -> set[str]:
    """List an organisation's names with their shorter forms: 淮河路街道党工委 is also 淮河路街道 and 淮河路."""
    spoken = set(map(normalize, names))
    for pattern, replacement in SHORTENINGS:
        spoken |= {pattern.sub(replacement, name) for name in spoken}
    return spoken | {ORDINAL.sub(lambda match: in_digits(match[0]), name) for name in spoken}
