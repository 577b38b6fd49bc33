"""A table with facts is tracked (its app's `tracking.py`), has a comparison of its own, or says here why not."""

from django.apps import apps

from taizhang.core.comparisons import load_comparisons
from taizhang.core.tracking import tracked_tables

# By the key of the comparison that reads them.
COMPARED = {
    "approvals": "duties.Fulfilment",
    "passwords": "access.Account",
    "points": "points.PointEntry points.Reversal",
    "records": "records.Activity records.Attendance records.Ballot records.Decision",
    "files": "records.Evidence",
    "results": "assessments.FrozenFacts assessments.Result",
    "rows": "audit.AuditDigest",
    "schemes": "assessments.SchemeVersion",
    "subjects": "audit.AuditSubject",
    "submissions": "reviews.Submission",
}
NOT_COMPARED = {
    "the hash chain covers it": "audit.AuditEntry",
    "it repeats what an audit entry says": "reviews.Step",
    "it counts only through the fulfilments and points that an approval makes of it": "records.Claim records.Mention",
    "it is a draft, saved without an action": (
        "leaves.Leave records.Draft records.CheckIn records.PaperUpload assessments.SchemeDraft burden.Answer"
        " duties.PackDraft"
    ),
    "it serves an import; the imported rows are the facts": (
        "orgs.ImportRun orgs.ImportUndo orgs.ImportedRow registers.Layout"
    ),
    "it is derived from tracked rows, and calculated again every night": "registers.Turn",
    "it serves a download, and the audit trail has the request and the hashes of the file": "archives.Archive",
    "it serves the undoing of a merge, and the nightly job deletes it": "orgs.MergeUndo",
    "it is what one user prefers": (
        "preferences.ReadingLanguage preferences.SavedFilter preferences.Tour notices.Contact notices.Address"
    ),
    "it is a message or its way, and changes without an action when it is read or sent": (
        "notices.Notice notices.Round notices.Digest notices.Connector notices.Subscription notices.Delivery"
        " notices.Attempt"
    ),
    "each use writes to it without an action": "access.Key access.Instruction feeds.Feed",
    "each answer is saved without an action, so that a thousand people need not wait for one lock": "exams.Sitting",
    "it counts failed sign-ins for minutes, without an action": "access.Attempt",
    "it follows the clock without an action, and the audit trail has each confirmation": "audit.TrustedDay",
    "it is an estimate, or calculated from other rows": "burden.Effort oddities.Fingerprint",
    "digests would show when, and so by whom, something anonymous was done": (
        "assessments.PanelSeat cases.Case cases.CaseStep cases.Reading surveys.SurveyCase ballots.Entitlement"
        " ballots.Count"
    ),
    "it is drawn by a stored seed, and counts for nothing": "cases.SampleDraw cases.Sample",
    "it is written with each report of a period, and the code of a signed report covers it": "reports.Citation",
}


def test_every_table_is_tracked_or_compared_or_has_a_reason():
    models = apps.get_models(include_auto_created=True)
    ours = [model for model in models if model._meta.app_config.name.startswith("taizhang.")]
    untracked = [model._meta.label for model in ours if model._meta.db_table not in tracked_tables()]
    assert set(untracked) == set(" ".join([*COMPARED.values(), *NOT_COMPARED.values()]).split())


def test_the_named_comparisons_exist():
    assert COMPARED.keys() <= load_comparisons().keys()


def test_every_tracked_row_can_be_named():
    for table in tracked_tables().values():
        assert table.model._base_manager.values_list("pk", *table.named_by).query.sql_with_params()
