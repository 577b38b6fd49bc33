"""The values of fields: how they are read, validated, stored and printed. Begin with `validation.py`."""
