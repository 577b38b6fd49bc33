"""The parts that all anonymous ballots share: the voter's pages, code slips and the paper count form.

Begin with `code_entry` and `casting` in `views.py`. `forms.py` has `VoteForm` and `PaperCountForm`.

Other packages import from `views`, `slips`, `forms`, `steps`, `lines` and `last_look`.
"""
