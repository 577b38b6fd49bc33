- references: [assignments.Recipient.assignment]
  reason: Every withdrawal passes withdraw, which lets the unmet duties of the recipients lapse. Work that was done
    stays done.
