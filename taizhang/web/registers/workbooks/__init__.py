"""Registers as workbooks, for download and for import."""
