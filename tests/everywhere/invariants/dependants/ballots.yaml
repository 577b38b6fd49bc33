- references: [ballots.Entitlement.ballot, ballots.Question.ballot]
  reason: These are the content of the ballot, and cancel_ballot deletes its codes and votes.
- references:
    - appraisal.Appraisal.ballot
    - assessments.ReviewMeeting.ballot
    - elections.ElectionRound.ballot
    - surveys.Survey.ballot
  reason: Only the row that holds a ballot cancels it, and only before it is counted.
- references: [appraisal.DiscardedSheet.ballot, elections.DeletedRound.ballot]
  reason: They keep a counted ballot, which cannot be cancelled.
