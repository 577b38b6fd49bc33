"""The actions of registers, by their subjects.

`versions/` may call `steps/`, which may call `logs/` and then `entries/`. `effects/` has what they all share, and
`upkeep.py` what runs every night.
"""
