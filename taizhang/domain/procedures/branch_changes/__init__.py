"""The founding, split, merger or closure of a branch, or the change of its secretary, by request and reply.

Begin with `ChangeRequest` in `requests.py`, which compares what an entry asks for with the present tree. `actions.py`
makes and undoes the change, `procedure.py` ties both to the register's steps, and `papers.py` words the papers.
`posts.py` says who loses a post.

Other packages may import all of these files.
"""
