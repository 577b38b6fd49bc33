"""Constants and steps that several test files share."""

from django.urls import reverse


def at(name: str, *keys) -> str:
    return reverse(f"reviewing:{name}", args=keys)


def said(response) -> str:
    return response.content.decode()


def main(response) -> str:
    return said(response).split("<main")[1]
