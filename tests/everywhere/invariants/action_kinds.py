"""The kind of each action of the product, as action_kinds.yaml states it."""

from functools import cache
from pathlib import Path
from typing import Literal

import yaml

ActionKind = Literal["starts", "decides", "undoes", "internal"]

KINDS = Path(__file__).with_name("action_kinds.yaml")


@cache
def read_kinds() -> dict[ActionKind, list[str]]:
    return yaml.safe_load(KINDS.read_text("utf-8"))


def list_actions(kind: ActionKind) -> list[str]:
    """List the actions of one kind, by names such as "records.approve_records"."""
    return list(read_kinds()[kind])
