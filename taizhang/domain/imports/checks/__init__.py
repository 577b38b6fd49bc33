"""The rules that hold for every kind of import, and the questions that they raise. Begin with `rules.py`, which lists
the rules. A kind of import may ask the questions of `questions.py` itself; the engine applies the rest."""
