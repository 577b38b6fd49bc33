"""Pages of assessments: schemes, scores and review meetings."""
