"""Read Chinese words as indicators, for questions and column headings alike."""
