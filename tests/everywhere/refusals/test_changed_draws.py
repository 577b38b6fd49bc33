"""A frame that was changed after it was published draws nobody, whoever changed it."""

import psycopg

from taizhang.config.postgres.server import OWNER_ROLE
from taizhang.domain.inspections.models import Visit
from tests.domain.refusals import refused
from tests.support import databases
from tests.support.factories.inspections import draw, draw_result


def test_a_frame_that_was_changed_past_every_door_draws_nobody(own_database):
    made = draw()
    with psycopg.connect(databases.server().dsn(OWNER_ROLE, own_database)) as owner:
        owner.execute("UPDATE inspections_draw SET frame = frame || %s", ["unit\tA\t410103999\t1\t\t某支部\n"])
    with refused("draws.changed"):
        draw_result(made)
    assert not Visit.objects.exists()
