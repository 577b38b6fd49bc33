- references: [appraisal.Appraisal.activity]
  declared:
    - appraisal.duties
    - appraisal.graded
    - appraisal.graded-absentees
    - appraisal.other-attendees
    - appraisal.other-gathering
    - appraisal.taking-part
    - appraisal.twice
- references: [appraisal.ScoreRound.scheme]
  declared: [member-scores.scheme-in-use]
- references: [appraisal.DiscardedSheet.activity]
  reason: It only shows the office that a counted ballot was dropped, and must outlast the record.
- references: [appraisal.TalkNote.activity]
  reason: A note counts for nothing, and its member and author can still read and erase it.
