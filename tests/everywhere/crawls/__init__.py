"""Request every page, export and endpoint, and apply several checks to each response.

Requests take nearly all of the time, so add a check to one of these crawls instead of writing another sweep.
"""
