"""The actions on imports, which pages, the API and commands call for every kind.

Begin with `import_runs.py`, which previews, applies and cancels an import. `undoing.py` undoes an applied one.
"""
