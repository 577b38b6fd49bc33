"""Helpers for the interpreter and the operating system: child processes, files and the stack.

Begin with `isolation.py`, whose `read_isolated` parses an uploaded file in a process with limited memory and time.

Other packages may import all of its files.
"""
