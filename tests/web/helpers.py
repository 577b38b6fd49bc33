"""Constants and steps that several test files share."""

import re
from pathlib import Path

TOKENS = (Path(__file__).parents[2] / "taizhang/web/static/css/tokens.css").read_text(encoding="utf-8")
WEB = Path(__file__).parents[2] / "taizhang" / "web"
TEMPLATES = sorted(Path(WEB.parent).glob("**/templates/**/*.html"))


def colours(mode: str) -> dict[str, str]:
    block = re.search(rf'\[data-bs-theme="{mode}"\] \{{(.*?)\}}', TOKENS, re.S)
    assert block is not None
    return dict(re.findall(r"--tz-([a-z0-9-]+): (#[0-9a-f]{6});", block[1]))
