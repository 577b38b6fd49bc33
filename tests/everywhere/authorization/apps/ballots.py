"""A ballot asks for its code alone."""

from tests.everywhere.authorization.matrix import rows

rows("public", "ballots:code", "ballots:casting", "ballots:thanks")
