"""The yearly return: read by who sees the people, kept by who writes reports."""

from tests.everywhere.authorization import nouns
from tests.everywhere.authorization.matrix import rows

rows("people.view", "statistics:statistics", "statistics:people", "statistics:workbook", keys=nouns.code)
rows("people.view", "statistics:start")
rows("reports.write", "statistics:keeping", "statistics:reading", keys=nouns.code)
