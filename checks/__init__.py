"""Checks that read the sources and the documents. `./dev check` runs them with pytest, without a database."""
