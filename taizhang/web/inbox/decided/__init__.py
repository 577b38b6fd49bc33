"""The kinds of past decision in the core. Modules register theirs (`web/past_decisions.py`)."""

from taizhang.web.inbox.decided import assessments, cases, duties, findings, organizations, records, registers, reports

CORE_KINDS = (
    records.KIND,
    duties.KIND,
    organizations.KIND,
    findings.KIND,
    cases.KIND,
    registers.KIND,
    reports.KIND,
    assessments.KIND,
)
