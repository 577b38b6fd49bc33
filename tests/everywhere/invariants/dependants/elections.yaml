- references: [elections.Election.activity]
  declared: [elections.confirmed]
- references:
    - elections.Candidate.election
    - elections.DeletedRound.election
    - elections.ElectionRound.election
    - elections.Exclusion.election
  reason: These are the content of the election, which cannot be cancelled once it is submitted.
