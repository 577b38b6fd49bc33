"""The engine finds the procedure of a register from its steps, and calls nothing else."""

import pytest

from taizhang.domain.procedures.admission.procedure import ApplicantEntryRules
from taizhang.domain.procedures.admission.with_transfer import AdmissionWithTransfer
from taizhang.domain.procedures.transfers.procedure import TransferEntryRules
from taizhang.domain.registers import procedure
from taizhang.domain.registers.actions.steps.steps import confirm_step, take_step, undo_step
from taizhang.domain.registers.definitions.reader.files import parse_definition
from taizhang.domain.registers.entries.rules import EntryRules
from taizhang.domain.registers.procedure import Procedure, find_part, find_procedure, register_procedure
from taizhang.domain.registers.versions.supplied import find_supplied
from tests.support.factories import orgs, registers

HEAD = """\
register: own
version: 1
title: {zh: 自定台账}
basis: {document: 管理办法}
valid: {from: 2018-01-01, to: 2018-12-31}
of: organization
kept_by: [branch]
key: name
fields:
  name: {type: text, required: true, label: {zh: 名称}}
"""
REVIEWED = f"""{HEAD}steps:
  applied: {{label: {{zh: 申请}}}}
  granted: {{label: {{zh: 批准}}, review: street}}
"""
ADMITS_AND_MOVES = f"""{HEAD}  member: {{type: person, label: {{zh: 党员}}}}
  branch: {{type: organization, label: {{zh: 接收支部}}}}
steps:
  admitted: {{label: {{zh: 接收}}, membership: {{change: begins}}}}
  moved: {{label: {{zh: 转接}}, membership: {{change: moves, person: member, to: branch}}}}
"""


@pytest.mark.parametrize(
    ("code", "name"),
    [
        ("investment-projects", "Procedure"),
        ("centre-fund", "Procedure"),
        ("floating-members", "RosterProcedure"),
        ("joining-the-party", "ApplicantProcedure"),
        ("transfers", "TransferProcedure"),
    ],
)
def test_a_supplied_register_has_its_procedure(code, name):
    definition = find_supplied(orgs.DAY)[code]
    assert type(find_procedure(definition)).__name__ == name


def test_a_register_that_admits_and_moves_members_keeps_the_rules_of_both():
    definition = parse_definition(ADMITS_AND_MOVES.encode(), "own")
    assert isinstance(find_procedure(definition), AdmissionWithTransfer)
    rules = find_part(definition, EntryRules)
    assert isinstance(rules, ApplicantEntryRules)
    assert isinstance(rules, TransferEntryRules)


@pytest.mark.django_db
def test_a_step_is_checked_when_it_is_taken_and_applied_only_while_it_counts(monkeypatch):
    calls = []

    class Recorder(Procedure):
        def check_step(self, state, step, on):
            calls.append(("check", step.code, step.code in state.taken))

        def apply_step(self, state, step, by):
            calls.append(("apply", step.code, step.code in state.taken))

        def undo_step(self, state, taken, because, by):
            calls.append(("undo", taken.step))

    monkeypatch.setattr(procedure, "_procedures", [Procedure()])
    register_procedure(Recorder())
    try:
        entry = registers.entry(registers.register("own", text=REVIEWED), orgs.branch(), name="活动室")
        take_step(entry=entry, step="applied", on=orgs.DAY, by=orgs.SEED)
        granted = take_step(entry=entry, step="granted", on=orgs.DAY, by=orgs.SEED)
        assert calls == [("check", "applied", False), ("apply", "applied", True), ("check", "granted", False)]
        confirm_step(step=granted, by=orgs.SEED)
        undo_step(step=granted, because="日期有误", by=orgs.SEED)
        assert calls[3:] == [("apply", "granted", True), ("undo", "granted")]
    finally:
        find_procedure.cache_clear()
