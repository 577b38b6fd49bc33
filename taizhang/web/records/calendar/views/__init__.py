"""Show the calendar, and change its working days."""
