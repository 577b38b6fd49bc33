"""The pages of scores: assessments, score trees, objections, marks, results and their uses.

Begin with `urls.py` and `views/page.py`. The modules beside `views/` look up rows and build template contexts.

Other packages import `labels.py`, `lookups.py`, `navigation.py`, `effects.py`, `objections.py`, `lines.py` and
`pending.py`.
"""
