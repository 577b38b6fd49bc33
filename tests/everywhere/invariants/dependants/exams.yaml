- references: [exams.KeyCorrection.exam, exams.Sitting.exam, exams.Slip.exam]
  reason: A withdrawn exam cannot be sat and counts nowhere, and these return when it is restored.
- references: [exams.Question.imported_with]
  reason: undo_import deletes the questions, or retires those that a paper may use.
