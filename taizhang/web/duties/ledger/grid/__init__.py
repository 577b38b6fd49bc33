"""The table that offices keep: organisations down, months or requirements across."""
