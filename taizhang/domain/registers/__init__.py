"""Registers: the lists of an office as data, each with fields, steps in an order, and dated rows below.

Begin with `definitions/register.py`, which says what a register consists of, and with `take_step` in
`actions/steps/steps.py`. The subjects import each other in the order that the architecture's page shows. This package
knows no particular register: it reaches admission, transfers and the roster only through `procedure.py`. Higher apps
and pages may import any subject, but change data only through `actions/`.
"""
