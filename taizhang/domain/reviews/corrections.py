"""Say how long an organisation has to correct work that an office has sent back."""

from datetime import date, timedelta

TIME_TO_CORRECT = timedelta(days=7)


def find_correction_deadline(due_on: date, returned_on: date) -> date:
    """Return the last day of returned work. The time for which it lay with the office is not the organisation's."""
    return max(due_on, returned_on + TIME_TO_CORRECT)
