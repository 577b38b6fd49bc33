"""The roster: registers whose entries change it, or follow it."""
