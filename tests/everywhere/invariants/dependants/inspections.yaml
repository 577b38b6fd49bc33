- references: [inspections.Assignment.visit, inspections.Cancellation.visit]
  reason: These are the plan of the visit, and its cancellation itself.
- references: [inspections.Conclusion.visit]
  reason: A concluded visit cannot be cancelled.
- references: [inspections.Observation.visit, inspections.Picture.visit]
  reason: They count only through the visit's conclusion or a finding, and either prevents the cancellation.
- references: [inspections.Recount.visit]
  declared: [inspections.visit-has-recounts]
- references: [inspections.Recount.activity]
  reason: A recount says what was found about the record as it was reported, which a withdrawal must not erase.
- references: [inspections.Finding.came_back_of]
  declared: [findings.came-back]
- references: [inspections.FindingObjection.finding]
  reason: An objection waits only while its finding names a false record, and withdraw_finding clears those.
- references: [inspections.Letter.finding, inspections.Rectification.finding]
  reason: withdraw_finding recalls the letters, and withdraws a rectification that waits.
- references:
    - inspections.Progress.rectification
    - inspections.Recheck.rectification
    - inspections.Rectification.submission
  reason: These are the state and history of the rectification, which can be withdrawn only before it is decided.
- references: [inspections.Charge.coverage]
  reason: These are the content of the version, and only a draft can be dropped.
- references: [inspections.TourStop.tour]
  reason: A tour with a recorded stop cannot be cancelled.
- references: [inspections.Finding.visit]
  declared: [inspections.visit-has-findings]
