"""Import rosters: the members of branches, as their offices list them. Begin with `members.py`."""
