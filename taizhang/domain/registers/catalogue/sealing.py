"""Tell which entries hold personal details, and what they are called outside their register."""

from collections.abc import Container, Mapping
from uuid import UUID

from taizhang.core.cache import cached
from taizhang.core.language import in_words
from taizhang.domain.registers.catalogue.versions import list_all_versions
from taizhang.domain.registers.models import Entry, Register

BEFORE_STEP = " · "  # in a label, between an entry and its step or log
NUMBERED_LABEL = rf" \d{{4}}-\d{{4,}}({BEFORE_STEP}|$)"  # a label that calls its entry by its number


@cached(Register._meta.db_table)
def find_sealed_versions() -> Mapping[UUID, str]:
    """Return the versions of registers whose entries are sealed, each with the code of its register.

    A sensitive latest version seals the earlier ones too, so that neither a past day nor an old entry is a way in.
    """
    latest: dict[str, bool] = {}
    sealed = {}
    for register in list_all_versions():
        definition = register.readable
        is_sensitive = definition is None or definition.sensitive  # one that cannot be read may hold anything
        if latest.setdefault(register.code, is_sensitive) or is_sensitive:
            sealed[register.pk] = register.code
    return sealed


def is_sealed(version_id: UUID) -> bool:
    """Whether the entries of a version of a register hold personal details."""
    return version_id in find_sealed_versions()


def name_openly(entry: Entry) -> str:
    """Return the name of an entry for readers outside its register: a sealed one has its number."""
    return in_words(entry.reference) if is_sealed(entry.register_id) else entry.name


def label_openly(entry: Entry, sealed: Container[UUID] | None = None) -> str:
    """Return the same in Chinese, for storing. Actions have no cache, so one on many entries passes the versions."""
    versions = find_sealed_versions() if sealed is None else sealed
    return entry.reference.zh if entry.register_id in versions else entry.name
