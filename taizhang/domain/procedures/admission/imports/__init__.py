"""Import a list of applicants: its headings and stages, its people, and what the roster says about them.

Begin with `rules.py`, through which the engine of registers calls this package, and then read `plan.py`. Other code
imports only the rules, and the names of stages from `vocabulary.py`.
"""
