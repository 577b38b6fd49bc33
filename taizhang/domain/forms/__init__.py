"""Collection forms that offices send to organisations, the answers, and the monthly burden that they cause.

Begin with `models.py` and `actions.py`. `fields.py` fills in the facts that are known already, `cost.py` applies the
cap on minutes, and `meter.py` adds up the burden of each month. Higher apps may import every file but `receivers.py`.
`taizhang.domain.filling` turns the workbooks of higher offices into such forms.
"""
