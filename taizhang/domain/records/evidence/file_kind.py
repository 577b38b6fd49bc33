"""The `FileKind` type, which describes a file format that is accepted as evidence."""

from dataclasses import dataclass


@dataclass(frozen=True, slots=True)
class FileKind:
    """An accepted file format, with its media type and its file extensions, the usual extension first."""

    media_type: str
    endings: tuple[str, ...]
    picture: str = ""  # The name of the image format, or "" if the file is no picture.
