"""The parts of the page of one entry: its forms, steps, meetings and papers.

Begin with `step_card.py`, which decides what a reader can do. A procedure derives its classes from those in that file
and in `forms.py`, and builds its decisions with `answers.py`.
"""
