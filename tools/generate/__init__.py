"""Scripts that write generated files. `./dev fix` runs those named `update_*`."""
