"""Open files from outside safely, and name those that are handed out. Their tables are read in `kernel/tables/`."""
