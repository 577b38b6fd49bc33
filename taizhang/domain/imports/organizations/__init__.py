"""Import divisions, organisations and posts, each alone or together with rosters as the lists of a whole district.

Begin with `import_kinds.py`, which names the steps: `lists.py` recognises and reads the files, and `plan.py` writes
them in order. Pages import only the key `DISTRICT`, and the code of the refusal of a list of meetings.
"""
