- references: [burden.BlankFile.form, burden.Question.form]
  reason: These are the content of the form.
- references: [burden.CollectionForm.replaces]
  reason: A form is withdrawn because its next version replaces it.
- references: [burden.Sending.form]
  reason: What was sent still counts as burden, and submitted answers are kept. Those who had yet to answer are told.
