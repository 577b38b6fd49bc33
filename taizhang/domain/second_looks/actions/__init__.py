"""Give and withdraw verdicts, object to them, and draw records for peers."""
