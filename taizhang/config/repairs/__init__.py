"""The repairs of data that an earlier version stored, which `taizhang migrate` runs after the migrations.

A repair does what a migration cannot: it calls today's actions, or deletes files. `catalogue.py` lists the repairs, and
says how to add one. `pending.py` finds those that a district needs, and runs them. An action that a repair calls stays
under the `actions` of its app.

Only `postgres/schema.py` imports this package, once Django is set up.
"""
