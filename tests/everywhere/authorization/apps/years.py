"""The year end: each office opens its own; the district decides about rules, and locks."""

from taizhang.kernel.ids import uuid7
from tests.everywhere.authorization.matrix import rows

rows("reports.write", "settings?view=year-end", "years:skipping")
rows("reports.write", "years:revocation", keys=lambda _world, _at: {"key": uuid7()}, over="whole")
rows("packs.publish", "years:continuation", "years:remaining", "years:ending")
rows("scores.close", "years:locking", "years:unlocking")
