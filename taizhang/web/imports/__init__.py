"""The pages on which files are uploaded, previewed, corrected, applied and undone.

Begin with `pages.py`: its `ImportPages` serves one import of any kind, and a kind with its own permission subclasses
it. `views.py` lists the imports and takes uploads. The API imports `lookups.py` and `shown.py`, and other pages that
show the sheets of a file import `drawing.py`.
"""
