"""The folder with the data of each stored format, and with what earlier releases answered."""

from tests.support.sources import ROOT

STORED_RELEASES = ROOT / "tests" / "releases"
