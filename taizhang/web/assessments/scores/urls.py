"""Addresses of scores."""

from django.urls import path

from taizhang.web.assessments.scores import navigation
from taizhang.web.assessments.scores.views import (
    assessments,
    false_records,
    improvements,
    mark_batches,
    marks,
    objections,
    overrides,
    page,
    results,
    scores,
)
from taizhang.web.ui.page_views import join_views

VIEWS = {
    navigation.BELOW: page.scores_below,
    navigation.CLOSING: page.closing_page,
    navigation.ASSESSMENTS: assessments.assessment_list,
    navigation.MARKS: marks.mark_list,
    navigation.OBJECTIONS: objections.objection_list,
    navigation.RESULTS: results.result_list,
}

app_name = "scores"
urlpatterns = [
    path("scores/", join_views(page.assessment_page, VIEWS), name="mine"),
    path("scores/ways/", improvements.score_improvements, name="ways"),
    path("scores/group/", scores.group_position, name="group"),
    path("scores/closing/", page.assessment_create, name="closing"),
    path("scores/assessments/<uuid:key>/", page.assessment_detail, name="assessment"),
    path("scores/assessments/<uuid:key>/second-preview/", assessments.assessment_second_preview, name="second_preview"),
    path("scores/assessments/<uuid:key>/publication/", assessments.assessment_publication, name="publication"),
    path("scores/assessments/<uuid:key>/locking/", assessments.assessment_locking, name="locking"),
    path("scores/assessments/<uuid:key>/objection/", objections.objection_create, name="objecting"),
    path("scores/assessments/<uuid:key>/deviation/", overrides.override_create, name="proposing"),
    path("scores/deviations/<uuid:key>/confirmation/", overrides.override_confirmation, name="confirmation"),
    path("scores/deviations/<uuid:key>/rejection/", overrides.override_rejection, name="rejection"),
    path("scores/deviations/<uuid:key>/reopening/", overrides.override_reopening, name="reopening"),
    path("scores/objections/<uuid:key>/", objections.objection_detail, name="objection"),
    path("scores/objections/<uuid:key>/withdrawal/", objections.objection_withdrawal, name="withdrawal"),
    path("scores/objections/<uuid:key>/answer/", objections.objection_answer, name="answering"),
    path("scores/objections/<uuid:key>/excuses/", objections.objection_excuses, name="excusing"),
    path("scores/veto/", false_records.veto_decision, name="veto"),
    path("scores/marks/new/", marks.mark_create, name="marking"),
    path("scores/marks/batch/", mark_batches.mark_batch, name="batch"),
    path("scores/marks/batch/<int:number>/withdrawal/", mark_batches.mark_batch_undo, name="batch_undo"),
    path("scores/marks/<uuid:key>/", marks.mark_detail, name="mark"),
    path("scores/marks/<uuid:key>/withdrawal/", marks.mark_withdrawal, name="mark_withdrawal"),
    path("scores/results/<uuid:key>/", results.result_detail, name="result"),
    path("scores/results/<uuid:key>/use/", results.use_create, name="use_new"),
    path("scores/uses/<uuid:key>/withdrawal/", results.use_withdrawal, name="use_withdrawal"),
    path("scores/<str:code>/<str:period>/", scores.score_detail, name="tree"),
]
