"""Measure the speed of Taizhang against targets and baselines: `./dev bench [NAME ...]`.

Each file that defines `run` is a benchmark, and the others build districts or take measurements. Begin with
`__main__.py` and docs/developing/benchmarks.md.
"""
