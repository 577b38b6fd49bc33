"""The forms in which a register is changed without its file.

Begin with `revision_forms.py`, which joins the others. They serve the views of registers.
"""
