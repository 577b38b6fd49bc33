"""A key opens what a session of its person opens, less what it does not name; for every call and every post."""

import re
from collections.abc import Iterator
from uuid import uuid4

import pytest
from django.db import transaction

from taizhang.domain.access import policy
from taizhang.web.api.endpoint import PERMISSIONS, Endpoint
from taizhang.web.api.routes import ENDPOINTS
from tests.support.factories.filling import PUBLICATION
from tests.support.scenarios.district import browser_of
from tests.web.api.banked import bank_bodies
from tests.web.api.ended import ENDING_BODIES
from tests.web.api.everything import APPRAISING, ASSIGNING, KEEPING, PLANNING
from tests.web.api.paid import list_dues_bodies
from tests.web.api.programs import OF_BRANCHES, ROOT, TODAY, new, problem
from tests.web.api.reported import ITEM
from tests.web.api.staffed import STAFFING
from tests.web.api.supervised import FALSE_RECORDS

pytestmark = pytest.mark.slow
PARTS = (
    *("secretary", "recorder", "street_officer", "district_officer", "leader"),
    *("system_admin", "security_admin", "audit_admin"),
)
HOLDERS = ("district_officer", "secretary")  # between them they hold all that the interface asks for
VALUES = {
    "uuid:key": str(uuid4()),
    **dict.fromkeys(("uuid:picture", "uuid:item", "uuid:exemption", "uuid:into"), str(uuid4())),
    "kind": "monthly-report",
    "code": "HJ1",
    "slug:code": "erqi-2018",
    "slug:log": "progress",
    "int:version": "1",
    "slug:institution": "L05",
}

NOW = "2018-05-16T07:30:00Z"
SEEN = {"id": new(), "item": "K1.1", "seen": "met", "device_at": NOW}
ALONE = {"id": new()}
RECORD = {"organization": "HJ1", "institutions": ["L05"], "title": "学习", "held_on": "2018-05-16"}
BODIES = {  # in form, where an identifier and a reason are not
    **bank_bodies(),
    "submission_approval": ALONE,
    "register_step_confirmation": ALONE,
    "register_step_day": {"id": new(), "on": "2018-05-16"},
    "filling_publication": {"id": new(), **PUBLICATION},
    "objection_answer": {"id": new(), "upheld": True, "answer": "属实"},
    "objection_excuses": {"id": new(), "duties": []},
    "form_submission": {"id": new(), "values": {}},
    "second_look_verdict": {"id": new(), "round": 1, "verdict": "upheld"},
    "quarter_verdict": {"id": new(), "period": "2018-Q1", "verdict": "upheld", "because": "已核实"},
    "quarter_verdict_withdrawal": ALONE,
    "verdict_objection_answer": {"id": new(), "upheld": False, "because": "已核实"},
    "second_look_withdrawal": ALONE,
    "activity_attendance_batch": {"items": [{"id": new(), "person_id": str(uuid4()), "presence": "absent"}]},
    **list_dues_bodies(uuid4()),
    "person_transfer": {"id": new(), "because": "转接", "to": "HJ1", "on": "2018-05-16"},
    "committee_deciding": {"id": new(), "text": "完成选址", "organization": "HJ1", "due_on": "2018-06-30"},
    "person_confirmation": {"id": new(), "on": "2018-05-16"},
    "person_departure": {"id": new(), "because": "迁出", "on": "2018-05-16"},
    **{name: {"id": new(), **body} for name, body in ENDING_BODIES.items()},
    **{name: {"id": new(), "people": []} for name in ("course_inviting", "course_roll")},
    "exam_sheets": {"id": new(), "held_on": "2018-05-16", "sheets": [{"person": new(), "answers": "A"}]},
    "exam_correction": {"id": new(), "number": 1, "accepted": [], "because": "题目有误"},
    "course_answer": {"id": new(), "answer": "declined"},
    "organization_group_members": {"id": new(), "people": [new()]},
    **{name: {"id": new(), **body} for name, body in (STAFFING | KEEPING | APPRAISING | PLANNING | ASSIGNING).items()},
    "finding_of_visit": {"id": new(), "item": "K1.1", "words": "没有记录", "due_on": "2018-06-16"},
    "finding_undertaking": {"id": new(), "measures": "补记", "responsible": new()},
    "finding_progress": {"id": new(), "words": "已补记"},
    "finding_return": {"id": new(), "because": "不全", "due_on": "2018-06-16"},
    "finding_more_time": {"id": new(), "because": "防汛", "due_on": "2018-06-16"},
    "finding_recheck": {"id": new(), "checked_on": "2018-05-16", "holds": True},
    "letter_issue": {"id": new(), "rung": 1, "demand": "补记", "due_on": "2018-06-16", "signer": new()},
    "letter_answer": {"id": new(), "words": "已补记"},
    "letter_receipt": ALONE,
    "people_merge_undoing": ALONE,
    **dict.fromkeys(("survey_opening", "survey_closing", "survey_marking"), ALONE),
    **dict.fromkeys(("election_candidates", "election_submission", "election_confirmation"), ALONE),
    "election_exclusions": {"id": new(), "left_out": []},
    "election_roll": {"id": new(), "absent": []},
    "election_rounds": {"id": new(), "number": 1, "handed_out": 1, "returned": 1},
    "election_posts": {"id": new(), "posts": []},
    **{name: {"id": new(), **body} for name, body in FALSE_RECORDS.items()},
    "finding_deduction": {"id": new(), "clause": "finding"},
    **dict.fromkeys(("finding_handing_in", "finding_taking_back", "finding_acceptance", "finding_help"), ALONE),
    "report_rewording": {"id": new(), "title": "四月情况", "text": "一、情况"},
    **dict.fromkeys(("report_renewal", "report_removal", "report_approval", "report_signature"), ALONE),
    **dict.fromkeys(("report_issue", "report_correction", "report_item_removal"), ALONE),
    "report_addressing": {"id": new(), "copies_to": "区纪委"},
    "report_renumbering": {"id": new(), "document_number": "第7期"},
    "report_item": {"id": new(), **ITEM},
    "report_handover": {"id": new(), "person": new()},
    **dict.fromkeys(("template_publication", "template_withdrawal"), ALONE),
    **{name: {"id": new(), "answers": {}} for name in ("import_answers", "filling_answers")},
    **dict.fromkeys(("import_application", "import_cancellation", "import_undoing"), ALONE),
    "import_entry_days": {"id": new(), "accepted": True},
    "activity_correction": {"id": new(), **RECORD},
    **dict.fromkeys(("correction_approval", "correction_withdrawal"), ALONE),
    "observations": {"person": new(), "sent_at": NOW, "items": [SEEN]},
    "picture_withdrawal": {"id": new(), "person": new()},
}
QUERIES = {"picture": f"?person={new()}&kind=photo&device_at={NOW}&sent_at={NOW}", "finding_file": "?name=a.txt"}


def address(call: Endpoint) -> str:
    """The address of a call, about something that may not be there."""
    return re.sub(r"\{([^}]+)\}", lambda found: VALUES[found[1]], call.path) + QUERIES.get(call.name, "")


def build_body(call: Endpoint) -> dict:
    usual = {
        "PUT": {"id": new(), **RECORD},
        "POST": {"id": new(), "because": "核对后更正"},
    }
    return BODIES.get(call.name, usual.get(call.method, {}))


def reading() -> Iterator[str]:
    return (address(call) for call in ENDPOINTS if call.reads)


@pytest.mark.parametrize("part", PARTS)
def test_a_whole_key_opens_exactly_what_its_person_opens(cast, program, part):
    whole = program(part)
    browser = browser_of(cast.reloaded(part))
    differing = {}
    for where in reading():
        through_key = whole.get(where)
        through_session = browser.get(ROOT + where)
        if through_key.status_code != through_session.status_code:
            differing[where] = (through_key.status_code, through_session.status_code)
    assert differing == {}


@pytest.mark.parametrize("permission", PERMISSIONS)
def test_a_key_without_a_permission_opens_none_of_its_calls(cast, program, permission):
    held = {part: policy.permissions(cast.reloaded(part), TODAY) for part in HOLDERS}
    part = next(one for one in HOLDERS if permission in held[one])
    narrow = program(part, *sorted(held[part] - {permission}))
    concerned = [call for call in ENDPOINTS if call.permission is permission]
    assert concerned
    for call in concerned:
        answer = narrow.send(call.method, address(call), {}, media=call.media)
        assert problem(answer) == (403, "api.scope"), call.name


def test_what_no_one_ever_made_is_not_there(program):
    """Identifiers that were made up, with a body that is in form: 404, whatever else might be wrong."""
    programs = {part: program(part) for part in HOLDERS}
    statuses = {}
    for call in (call for call in ENDPOINTS if "{uuid:key}" in call.path):
        sender = programs["secretary" if call.permission in OF_BRANCHES else "district_officer"]
        with transaction.atomic():
            answer = sender.send(call.method, address(call), build_body(call), media=call.media, if_match="*")
            transaction.set_rollback(True)
        statuses[call.name] = problem(answer)[0] if answer.status_code == 404 else answer.status_code
    assert len(statuses) > 100
    assert {name: status for name, status in statuses.items() if status != 404} == {}
