"""Figures: for whoever reads records, counted within his reach."""

from tests.everywhere.authorization.matrix import rows

rows("records.view", "figures:comparison")
rows("records.view", "figures:rows", keys=lambda _world, _at: {"figure": "life.records"}, over="whole")
