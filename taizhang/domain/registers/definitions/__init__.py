"""What a register consists of, as its definition file says it.

Begin with `RegisterDefinition` in `register.py`. `reader/` reads and checks a file. Nothing here uses the database.
"""
