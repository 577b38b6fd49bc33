"""The wall screen."""

from tests.everywhere.authorization.matrix import rows

rows("duties.view", "wall")
