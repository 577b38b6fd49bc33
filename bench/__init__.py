"""Measure the speed of Taizhang against targets and baselines: `./dev bench [NAME ...]`."""
