"""Constants and steps that several test files share."""

from io import BytesIO
from pathlib import Path

from PIL import Image

from taizhang.domain.assessments.actions.schemes import publish_scheme
from taizhang.domain.assessments.schemefile.file import load_scheme
from taizhang.domain.duties.packs import find_pack_or_first
from tests.support.factories import schemes

GPS = 0x8825


def lying(folder: Path) -> list[Path]:
    """Every file in the folder."""
    return [path for path in folder.rglob("*") if path.is_file()]


def picture(form="JPEG", size=(40, 30), exif=True) -> bytes:
    """A picture as a telephone makes it."""
    image = Image.new("RGB", size, (180, 30, 30))
    out = BytesIO()
    notes = Image.Exif()
    if exif:
        notes[0x010F] = "Fictional Phone"
        notes.get_ifd(GPS)[2] = (34.0, 43.0, 12.5)
    image.save(out, form, exif=notes)
    return out.getvalue()


def publish_yearly_scheme():
    scheme_file = load_scheme(schemes.FOLDER / "default-year.yaml", rules=find_pack_or_first)
    publish_scheme(scheme_file=scheme_file, by=schemes.OFFICER)
