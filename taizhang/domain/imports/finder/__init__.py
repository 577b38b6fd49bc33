"""Find the organisation that a text in a file means. Every importer uses this package, and none compares names itself.

Begin with `finder.py`: an importer builds a `Finder` from a `Directory` of its user's scope and the kinds of
organisation that may own a row, and describes each row with a `Naming`. `directory.py` loads and indexes the names,
`names.py` knows how people spell them, and `places.py` finds the columns that hold them. Others may import all four.
"""
