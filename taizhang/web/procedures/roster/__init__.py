"""What the page of an entry says about its people, and the forms that record what has become of them.

Begin with `pages.py`. Admission and transfers derive their pages and cards from those of this package.
"""
