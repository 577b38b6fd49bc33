"""Stored data of every format version. The tests are in tests/operation/releases."""
