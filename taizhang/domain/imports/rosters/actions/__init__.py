"""The audited export of the items of the national record. Pages import `exchange.py`."""
