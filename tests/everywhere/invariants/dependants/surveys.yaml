- references: [surveys.Survey.mark]
  reason: Survey.is_marked reads whether the mark still counts.
