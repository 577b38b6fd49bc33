"""Versions of a register: the supplied ones, and what a new version does to stored entries."""
