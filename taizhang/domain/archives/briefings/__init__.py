"""The briefing (情况一览): one A4 page on how an office or a branch stands on a day. It is never stored.

Begin with `compose_briefing` in `composing.py`, which joins the sections of `offices.py` or `branches.py` for a
`BriefingScope` (`scope.py`). Both take their duties from `duties.py`. `units.py` adds an office's lights and units,
and `open_work.py` a branch's unfinished work, with `procedures.py` and `register_work.py`. `fitting.py` shortens lists
until the page holds them. A branch's briefing with the lines of `signatures.py` is its handover list (交接清单), which
takes further pages rather than omit unfinished work.

Modules contribute through the fields of printouts: `dues_held` and `terms`. Their to-do lines come from
`handover_list` in `web/additions.py`, as the `errands` of the scope.

Other packages import `composing.py` and `scope.py`.
"""
