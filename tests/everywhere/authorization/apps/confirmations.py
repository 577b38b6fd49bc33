"""Decisions about requested waivers, exempt members and corrections of records."""

from taizhang.kernel.ids import uuid7
from tests.everywhere.authorization import nouns
from tests.everywhere.authorization.matrix import rows


def sent(**values):
    return lambda _at: {"id": str(uuid7()), **values}


rows("duties.waive", "api:waiver_requests")
rows("duties.issue", "reviews:waiver_decision")
rows("duties.issue", "api:waiver_decision", body=sent(duties=[str(uuid7())], confirmed=True), json=True, over="whole")
rows("records.review", "api:exempt_shares")
rows("records.review", "reviews:exemption_decision", "reviews:exemption_withdrawal", keys=nouns.code)
rows("records.review", "api:exemption_decision", keys=nouns.code, body=sent(confirmed=True), json=True)
rows("records.review", "api:exemption_withdrawal", keys=nouns.code, body=sent(), json=True)
rows("records.write", "records:correction_withdrawal", keys=nouns.correction)
rows("records.review", "reviews:correction_decision", keys=nouns.correction)
rows("records.review", "api:corrections")
rows("records.view", "api:correction", keys=nouns.correction)
rows("records.write", "api:correction_withdrawal", keys=nouns.correction, body=sent(), json=True)
rows("records.review", "api:correction_approval", keys=nouns.correction, body=sent(), json=True)
rows("records.review", "api:correction_return", keys=nouns.correction, body=sent(because="请核对"), json=True)
