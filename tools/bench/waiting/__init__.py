"""The benchmark of everything that a user can wait for: pages, lists, filters, exports, endpoints and actions.

Begin with `waits.py`, which compares the times. They are taken in the process of `timer.py`, where `crawl.py` finds the
addresses, and `scenarios.py` and `office_work.py` play the actions. Only benchmarks import from here.
"""
