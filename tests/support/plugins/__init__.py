"""The machinery of a test run: which tests run, and the clock, random numbers and cache that they get."""
