"""Check and replace the keys of an installation.

Begin with `key_replacement.py`, whose steps may be interrupted anywhere. The data itself is encrypted again by
`taizhang.domain.encryption`.
"""
