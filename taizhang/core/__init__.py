"""What every app uses: audited actions, base models, declarations of inputs, the cache and retention.

Begin with `actions.py`, through which every change of data runs, and `models.py`. `verification/` proves that nothing
else has changed the data. Every higher layer may import any file here. This package imports only the kernel and knows
no subject; the apps register with it, as in their `tracking.py` and `retention.py`.
"""
