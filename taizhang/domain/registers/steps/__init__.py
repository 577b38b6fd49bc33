"""Steps: who takes and confirms them, when they are possible, and what they close.

Begin with `rules.py` and `owners.py`. `closures.py` finds the values that a confirmed step protects, `meetings/` the
meeting at which one was taken, and `duty_facts.py` the duties that it meets.
"""
