"""Read, compare and normalise what people type: names, numbers of documents and items, and prose.

Each file can be used alone. Most callers need `names.py`, which gives the one form in which a person's name is
compared, or `characters.py`, which converts full-width digits and letters.
"""
