"""The page of statistics: tables of indicators, and the rows behind their numbers."""
