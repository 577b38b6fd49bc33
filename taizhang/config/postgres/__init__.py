"""Everything about PostgreSQL: the embedded server, connections, the schema and dumps.

Begin with `database.py`, which builds the settings of a connection, and `server.py`, whose `PostgresServer` runs the
embedded server. `schema.py` migrates a database, and runs the repairs of `config/repairs/`. `schema.sql` is generated
by `./dev fix`.

Other packages may import any module except `schema_file`, and mostly use `database`.
"""
