- references: [registers.Entry.register]
  reason: withdraw_register moves the entries back to the earlier version, or ends the register with its open duties
    and waiting steps.
- references:
    - registers.Correction.entry
    - registers.EntryMove.entry
    - registers.LogRow.entry
    - registers.LogRow.replaces
    - registers.StepTaken_files.steptaken
  reason: These are the content and history of the entry, which return when it is restored.
- references: [registers.Deadline.entry, registers.StepTaken.entry, registers.Turn.entry]
  reason: Every removal passes mark_entries_removed, which ends the deadlines and the waiting steps. Turns are
    calculated again after each action, for active entries only.
- references: [registers.StoredOutlook.entry]
  reason: Every action that changes an entry replaces them, and stores none for a removed entry.
- references: [registers.Participation.row]
  reason: take_effect deletes them with their row, and mark_entries_removed with their entry.
- references: [registers.StepTaken.reopens]
  reason: remove_step withdraws the proposals about a step.
- references: [registers.UncertainMatch.entry]
  reason: A match is listed only while its entry is not removed.
