- references: [reports.Citation.report, reports.ReportFile.report, reports.ReportStep.report]
  reason: These are the content and history of the report, which can still be read.
- references: [reports.KeyItem.report]
  reason: recall_report lets the duties of an issued report's items lapse.
- references: [reports.Report.corrects]
  reason: A correction is drafted for a report that is recalled.
