"""What rule packs, schemes and registers share: reading their YAML, and their versions.

A reader parses a file with `yaml_syntax.py`, which keeps the line numbers, and takes its values through
`yaml_cursor.py`, which collects all problems instead of stopping at the first.
"""
