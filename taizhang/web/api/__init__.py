"""The JSON API under /api/v1/, which offers the same actions and permissions as the pages.

Begin with `endpoint.py`, whose `get`, `post` and `put` declare the views in `endpoints/`. `routes.py` dispatches a
request, `authentication.py` authorises it, and `openapi.py` builds the description. Errors are reported by
`web/ui/requests/problems.py`, which middleware uses too. `exports.py` opens the workbooks of pages to keys, and
`keys/` has the pages on which users manage their keys.

Modules that add endpoints import `endpoint.py`, `schemas.py`, `responses.py` and `idempotency.py`.
"""
