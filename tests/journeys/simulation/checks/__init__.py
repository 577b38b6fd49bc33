"""What must hold whatever has happened. A check changes nothing, and yields a topic and details for each problem."""

from collections.abc import Iterator

Problems = Iterator[tuple[str, str]]


def compare(topic: str, stored: object, expected: object, about: object) -> Problems:
    if stored != expected:
        yield topic, f"The product has {stored}, but {expected} is expected, for {about}."
