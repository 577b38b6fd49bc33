"""The values of fields: how they are read, validated, stored and printed.

Begin with `read_values` in `validation.py`. `cells.py` reads the cells of workbooks, and `written_texts.py` keeps their
text beside the value. `names.py` and `mentions.py` find the people, organisations and entries that values name.
"""
