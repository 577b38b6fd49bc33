"""Read the dated grounds on which a member need not be counted."""

import tomllib
from dataclasses import dataclass
from datetime import date
from functools import cache
from pathlib import Path
from typing import Any

from django.utils.translation import gettext

from taizhang.core.editions import SuppliedRule
from taizhang.domain.duties.packfile.definitions import Wording

GROUNDS_FILE = Path(__file__).with_name("grounds.toml")


@dataclass(frozen=True, slots=True)
class Ground:
    """Why a member is left out of those entitled, and for which elections that holds."""

    code: str
    name: Wording
    starts_on: date = date.min
    ends_on: date = date.max
    has_vote: bool = True
    may_stand: bool = True


def list_grounds(on: date | None = None) -> dict[str, Ground]:
    """List the grounds for an election on a day, by code; without a day, all that ever held."""
    grounds = (Ground(**{**row, "name": Wording(**row["name"])}) for row in _load_file()["ground"])
    return {ground.code: ground for ground in grounds if on is None or ground.starts_on <= on <= ground.ends_on}


def list_basis() -> list[Wording]:
    """List the clause on which the grounds rest, and where they were taken from."""
    return [Wording(**words) for words in _load_file()["basis"].values()]


def list_supplied_rules() -> list[SuppliedRule]:
    """List the grounds as a rule, with the editions that they follow."""
    return [SuppliedRule(gettext("Who counts at an election"), _load_file().get("editions", ()))]


@cache
def _load_file() -> dict[str, Any]:
    return tomllib.loads(GROUNDS_FILE.read_text(encoding="utf-8"))
