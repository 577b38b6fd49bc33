"""Checks that read the sources and the documents. `./dev check` runs them with pytest, without a database.

Begin with `test_conventions.py`, which enforces the conventions of CONTRIBUTING.md, and `test_docs.py`.
"""
