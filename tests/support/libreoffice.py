"""LibreOffice Calc as a second opinion on the workbooks that Taizhang writes."""

import subprocess
from pathlib import Path

from tests.support import programs

# By default it trusts the results that a file stores.
ALWAYS_RECALCULATE = """<?xml version="1.0" encoding="UTF-8"?>
<oor:items xmlns:oor="http://openoffice.org/2001/registry">
  <item oor:path="/org.openoffice.Office.Calc/Formula/Load">
    <prop oor:name="OOXMLRecalcMode" oor:op="fuse"><value>0</value></prop>
  </item>
</oor:items>
"""


def recalculate(paths: list[Path], folder: Path) -> list[Path]:
    """Open workbooks, calculate all their formulas, and return copies with the results. Their names must differ."""
    return convert(paths, folder, "xlsx")


def convert(paths: list[Path], folder: Path, suffix: str) -> list[Path]:
    """Save workbooks in a format, below a folder."""
    programs.require("libreoffice-calc-nogui", "/usr/lib/libreoffice/program/libsclo.so")
    profile = folder / "libreoffice-profile"
    output = folder / "converted"
    (profile / "user").mkdir(parents=True, exist_ok=True)
    (profile / "user" / "registrymodifications.xcu").write_text(ALWAYS_RECALCULATE)
    command = ["soffice", f"-env:UserInstallation={profile.as_uri()}", "--headless", "--convert-to", suffix]
    result = subprocess.run([*command, "--outdir", output, *paths], check=True, capture_output=True, timeout=600)
    copies = [output / f"{path.stem}.{suffix}" for path in paths]
    assert len(set(copies)) == len(paths)
    assert all(copy.exists() for copy in copies), result.stderr
    return copies
