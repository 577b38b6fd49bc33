"""What several commands share: importing files, explaining failures, and the shell."""
