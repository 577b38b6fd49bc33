"""Constants and steps that several test files share."""

from pathlib import Path

import taizhang

FOLDER = Path(taizhang.__file__).parent / "packs" / "schemes"
