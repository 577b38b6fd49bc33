"""The overview is for all who see duties, and its forms for those who publish rules."""

from tests.everywhere.authorization.matrix import rows

rows("duties.view", "programme:overview")
rows("duties.view", "programme:project", keys=lambda _world, _at: {"code": "fusion"}, over="whole")
rows("packs.publish", "programme:settings", "programme:assignments")
rows("packs.publish", "programme:new_part", keys=lambda _world, _at: {"section": "projects"}, over="whole")
rows(
    "packs.publish",
    *("programme:part", "programme:removal", "programme:restoration"),
    keys=lambda _world, _at: {"section": "projects", "code": "spark"},
    over="whole",
)
