"""The pages on which the district office turns switches on and off, and sets the caps on burden.

Begin with `views.py`. `taizhang.web.settings` imports its view `limits` as one of the tabs of the settings.
"""
