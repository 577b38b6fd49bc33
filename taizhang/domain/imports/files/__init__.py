"""The files of an import while it waits: where they are stored, and how their sheets are loaded. Begin with
`storage.py`. A kind of import reads its file with `load_sheets` of `sheets.py`. Other apps may import every file
here."""
