"""Constants and steps that several test files share."""

from io import BytesIO
from zipfile import ZipFile


def unpack(content: bytes) -> dict[str, bytes]:
    with ZipFile(BytesIO(content)) as archive:
        return {name: archive.read(name) for name in archive.namelist()}
