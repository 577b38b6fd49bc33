- references: [records.Activity.submission, reviews.Step.submission]
  reason: The submission is the record's own state, and its steps are the history of that state.
- references:
    - records.Attendance.activity
    - records.Ballot.activity
    - records.Evidence.activity
    - records.Mention.activity
  reason: These are the content of the record, and count only through its state.
- references: [records.Claim.activity, records.Decision.activity]
  reason: They take effect only by the approval. Revoking it, or withdrawing an approved record, passes
    revoke_unsealed and undo_effects.
- references: [records.Correction.activity]
  reason: A request is on hold unless its record is approved (in_force), and a revision replaces it.
- references: [records.FalseRecord.activity]
  reason: A mark only takes away from what a record counts, and says what was found on that day.
- references: [duties.DutySubmission.submission]
  reason: It is read only for the submissions that are waiting.
- references: [oddities.Anomaly.activity, oddities.Anomaly.other]
  reason: Anomaly.objects.active() reads the present state of both records.
- references: [cases.Sample.activity]
  reason: A draw is history. Its reading waits only while the record is not withdrawn.
- references: [cases.SecondLook.activity]
  reason: A verdict is about one approval, and a later approval has another round.
- references: [cases.VerdictObjection.quarter_look, cases.VerdictObjection.second_look]
  reason: One may object to the withdrawal of a verdict too, so an objection outlasts it.
- references: [points.PointEntry.reverses, points.Reversal.counter, points.Reversal.entry]
  reason: These are the reversal itself, which cannot be reversed.
- references: [points.PointEntry.carries]
  reason: The merge that carries an entry over has reversed it already.
