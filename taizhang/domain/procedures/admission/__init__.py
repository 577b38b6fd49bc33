"""Admission: registers in which an applicant becomes a probationer, and then a full member.

Begin with `procedure.py`. `applicants.py` finds the person whom an entry describes, `milestones.py` the steps that
change the roster, and `imports/` reads lists of applicants.
"""
