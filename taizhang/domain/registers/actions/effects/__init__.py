"""What the actions on entries, logs and steps share: checks, deadlines, turns, proposals and events."""
