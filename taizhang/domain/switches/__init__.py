"""Switches for features that could burden branches. Each is off until a document turns it on for a limited time.

Begin with `definitions.py`, which lists the switches. Another app needs only its `Switch` and `is_on` of `queries.py`;
the pages also import the actions and `descriptions.py`. Permissions are a different subject, which
`taizhang.domain.access.policy` decides.
"""
