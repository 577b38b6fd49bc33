"""The settings, commands, scheduled jobs and servers that turn the other layers into a running installation.

Begin with `cli.py`, which runs one file of `commands/`, and `settings.py`. `serving/` starts the site, `postgres/` the
embedded database, and `requests/` has the middleware. This is the highest layer, so it may import all others and none
imports it. Many files run before Django is set up, and therefore import models only inside functions.
"""
