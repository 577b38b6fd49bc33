"""Hold review meetings: reports, panel, voting and the ballot by code."""
