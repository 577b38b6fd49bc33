"""The implementation of `./dev`. It needs nothing but the standard library.

`start` and the modules that it imports at its top also run on Python 3.6, so that they can look for a newer one.
"""
