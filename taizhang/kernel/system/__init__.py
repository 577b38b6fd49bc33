"""Deal with the interpreter and the operating system: child processes, paths and the stack.

Begin with `isolation.py`, which reads an uploaded file in a process with limited memory and time.
"""
