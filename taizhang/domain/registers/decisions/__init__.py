"""What a vote, a publication or a closing step has decided, and how it was corrected afterwards.

Nothing of this is stored: it follows from the definition, and from the corrections and log rows of an entry. Begin with
`load_decisions` in `history.py`.
"""
