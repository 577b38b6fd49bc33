"""Show that stored data was changed only by actions.

`audit_trail.py` chains the audit entries, `digests.py` keeps the hashes of rows, and `witness.py` writes down the
end of the trail outside the database.
"""
