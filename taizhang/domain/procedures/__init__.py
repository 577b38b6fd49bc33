"""Procedures: what admission, transfers and the roster add to the engine of registers.

Each folder has its subclass of `Procedure` in `procedure.py`; begin there. `catalogue.py` registers them, and
`receivers.py` compares entries with the roster after every action. Admission may import transfers, and both the roster.
The models belong to the app `registers`, which imports nothing from here.
"""
