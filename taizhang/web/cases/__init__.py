"""The pages on which people file complaints, suggestions and calls for support, and offices answer them.

Begin with `views/submissions.py` for those who file a case, and `views/office.py` for those who answer. Modules add
cards to the requests for help through `cards.py`.
"""
