- references: [assessments.PanelSeat.meeting, assessments.ReviewReport.meeting]
  reason: These are the content of the meeting, which can be called off only before its votes are counted.
- references: [assessments.SchemeWithdrawal.version]
  reason: This is the withdrawal itself.
- references: [assessments.SchemeDraft.base]
  reason: A draft holds its own content, and counts for nothing until it is published.
- references: [assessments.Assessment.scheme]
  reason: may_withdraw looks for the assessments of past periods, and a running first period cannot be closed yet.
