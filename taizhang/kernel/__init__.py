"""Values, calculations and file readers that need neither Django, a database nor the clock.

Every layer may import any file here, and the kernel imports no other layer. Begin with `errors.py`, whose `Refused` is
the error of every violated rule, and `periods.py`. Each folder covers one subject, such as `scoring/`, `tables/` or
`voting/`, and can be read and tested alone. The kernel has no active language: it marks its texts with `N_`, or takes
the language as an argument.
"""
