"""Addresses of registers."""

from django.urls import path

from taizhang.web.registers.views import (
    arrivals,
    certificates,
    definitions,
    drafts,
    entries,
    grid,
    logs,
    registers,
    steps,
    workbook_download,
    workbook_upload,
)

app_name = "registers"
urlpatterns = [
    path("registers/", registers.register_list, name="registers"),
    path("registers/publication/", definitions.publication, name="publication"),
    path("registers/publication/<uuid:key>/", drafts.draft, name="draft"),
    path("registers/hours/<uuid:key>/", certificates.hours, name="hours"),
    path("registers/hours/<uuid:key>/<slug:code>/", certificates.new_certificate, name="new_certificate"),
    path("certificates/", certificates.certificate_search, name="certificate_search"),
    path("certificates/<str:code>/", certificates.certificate, name="certificate"),
    path("registers/steps/", steps.waiting_steps, name="waiting"),
    path("registers/steps/arrivals/", arrivals.arrivals, name="arrivals"),
    path("registers/steps/<uuid:key>/receiving/", arrivals.receiving, name="receiving"),
    path("registers/steps/<uuid:key>/refusal/", arrivals.refusal, name="refusal"),
    path("registers/entries/<uuid:key>/", entries.entry_page, name="entry"),
    path("registers/entries/<uuid:key>/change/", entries.entry_change, name="changing"),
    path("registers/entries/<uuid:key>/removal/", entries.entry_removal, name="removal"),
    path("registers/entries/<uuid:key>/restoration/", entries.entry_restoring, name="restoring"),
    path("registers/entries/<uuid:key>/steps/", steps.new_step, name="steps"),
    path("registers/entries/<uuid:key>/logs/<slug:log>/", logs.new_log_rows, name="logs"),
    path("registers/steps/<uuid:key>/files/<uuid:file_key>/", steps.step_file, name="file"),
    path("registers/steps/<uuid:key>/undoing/", steps.step_undoing, name="undoing"),
    path("registers/steps/<uuid:key>/confirmation/", steps.step_confirmation, name="confirmation"),
    path("registers/steps/<uuid:key>/return/", steps.step_return, name="return"),
    path("registers/log-rows/<uuid:key>/removal/", logs.log_row_removal, name="row_removal"),
    path("registers/<slug:code>/", registers.entries, name="entries"),
    path("registers/<slug:code>/new/", entries.new_entry, name="new"),
    path("registers/<slug:code>/grid/", grid.grid, name="grid"),
    path("registers/<slug:code>/import/", workbook_upload.upload, name="upload"),
    path("registers/<slug:code>/workbook/", workbook_download.workbook, name="workbook"),
    path("registers/<slug:code>/withdrawal/", registers.withdrawal, name="withdrawal"),
    path("registers/<slug:code>/definition/", definitions.definition_file, name="definition"),
]
