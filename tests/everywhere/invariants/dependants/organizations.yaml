- references: [orgs.CalendarChange.undoes]
  reason: This is the undoing itself, which is refused once one of its days has changed again.
- references: [orgs.ImportedRow.run]
  reason: Undoing the import deletes these hashes.
- references: [orgs.ImportUndo.run, orgs.MergeUndo.merge]
  reason: This is the journal from which the undoing is made.
