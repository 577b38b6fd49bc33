"""PostgreSQL: the embedded server, connections, the schema and dumps. Begin with `database.py` and `server.py`."""
