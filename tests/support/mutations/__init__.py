"""Measure which share of random faults the tests catch. See docs/developing/testing.md.

`faults.py` lists the possible faults of a source file, `switches.py` compiles the drawn ones into the product, and
`trial.py` runs the tests with them. No file is changed.
"""
