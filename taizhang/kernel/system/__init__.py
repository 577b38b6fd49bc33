"""Deal with the interpreter and the operating system: child processes with limits, paths, and the stack."""
