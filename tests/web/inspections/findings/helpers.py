"""Constants and steps that several test files share."""

from django.urls import reverse

UNTIL = "2018-06-30"


def at(name: str, *keys) -> str:
    return reverse(f"findings:{name}", args=keys)


def form(item: str = "K2-1", **more) -> dict:
    """What is typed to make an item a finding."""
    told = {"words": "三次党员大会没有表决记录", "due_on": UNTIL, "shortfall": "not-kept", "severity": "minor"}
    return {f"{item}-{name}": value for name, value in (told | more).items()}
