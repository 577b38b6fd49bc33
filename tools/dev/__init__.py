"""The implementation of `./dev`. It needs nothing but the standard library.

Begin with `commands.py`, which has a function for each command. `start.py` and the modules that it imports at its top
also run on Python 3.6, so that they can look for a newer one.

The product imports nothing from this package.
"""
