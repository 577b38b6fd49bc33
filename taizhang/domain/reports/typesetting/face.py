"""A typeface of official documents."""

from dataclasses import dataclass


@dataclass(frozen=True, slots=True)
class Face:
    """A typeface of the document standard: its name in Word, and the free font that replaces it in a PDF."""

    word: str
    pdf: str
    file: str
    instead: str = ""  # The font that Word uses if this one is not installed.
