"""The tools behind `./dev`. The product imports none of them.

`dev/` implements the commands, and is the place to begin reading. They run the checks of the source in `checks/`, the
scripts in `generate/`, the benchmarks in `bench/`, and the build of the offline archive in `bundle/`.

This file must import nothing, because `./dev` also starts on Pythons that are too old for Taizhang.
"""
