"""What every request passes before it reaches a view: middleware, sessions, limits of load, and metrics.

Begin with `MIDDLEWARE` in `taizhang/config/settings.py`, which gives the order, and then read `middleware.py`.
"""
