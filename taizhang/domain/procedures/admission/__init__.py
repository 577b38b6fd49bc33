"""Admission: registers whose entries are about applicants."""
