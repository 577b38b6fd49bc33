"""The JSON API under /api/v1/, which offers the same actions and permissions as the pages.

Begin with `endpoint.py`, whose `get`, `post` and `put` declare the views in `endpoints/`. `routes.py` dispatches a
request, `authentication.py` authorises it, `problems.py` reports errors, and `openapi.py` builds the description.

Modules that add endpoints import `endpoint.py`, `schemas.py`, `responses.py`, `idempotency.py` and `problems.py`.
"""
