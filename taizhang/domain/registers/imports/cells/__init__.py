"""Read the cells of a register's list as values, and find the organisation that owns each row.

Begin with `column_rules.py`, which settles how each column is read. `typed_rows.py` then applies its rules. This
package is for the import itself, for drafting, and for the import rules of procedures.
"""
