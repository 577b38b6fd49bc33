"""Start and supervise the processes of `taizhang serve`. Begin with `server.py`."""
