"""Tell which entries hold personal details, and what they are called outside their register."""

from collections.abc import Mapping
from uuid import UUID

from taizhang.core.cache import cached
from taizhang.core.language import in_words
from taizhang.domain.registers.models import Entry, Register


@cached(Register._meta.db_table)
def find_sealed_versions() -> Mapping[UUID, str]:
    """Return the versions of registers whose entries are sealed, each with the code of its register.

    A sensitive latest version seals the earlier ones too, so that neither a past day nor an old entry is a way in.
    """
    latest: dict[str, bool] = {}
    sealed = {}
    for register in Register.objects.order_by("code", "-version"):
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


def label_openly(entry: Entry) -> str:
    """Return the same in Chinese, as the audit trail and notices store it."""
    return entry.reference.zh if is_sealed(entry.register_id) else entry.name
