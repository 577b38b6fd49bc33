"""The views of registers, one file for each group of routes in `urls.py`.

Begin with `registers.py` and `entries.py`. The views of procedures import `render_entry` and `handle_entry_form` from
the second.
"""
