"""The documents about entries: Word forms with placeholders, the papers of a definition, and printouts.

Begin with `plan.py`, which calculates what a document would say. `actions/word_forms.py` writes it. Pages import
`catalogue.py`, `papers.py` and `plan.py`. A procedure subclasses `PaperRules` in `rules.py`, and may use the types and
functions of `values.py` and `places.py`.
"""
