"""Scripts for contributors. Most write a generated file; run one with `python -m tools.NAME`."""
