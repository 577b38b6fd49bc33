"""The seats that fall vacant during a term, and the by-elections (补选) that fill them.

Begin with `seats.py`, which finds how many members a committee lacks. `rules.py` has what a by-election requires beyond
any election. `areas.py` finds the vacancies of many organisations at once, `departures.py` finds whom a by-election
replaces, and `lines.py` shows vacancies on other pages.

Only the elections module imports from here.
"""
