"""What a waiting file would do, as pages and programs are told. Begin with `preview.py`. Pages may import
`table_records.py`, the API and commands `summaries.py`, and whatever shows the cells of a file `masks.py`."""
