"""Build the offline bundle: one archive that runs Taizhang on a Linux server without a network.

Begin with `build.py`. The product does not import this package; the layout on which both agree is in
`taizhang/kernel/bundle.py`.
"""
