"""A trial tells the faults that a test catches from those that it only reaches."""

import ast

from tests.support.mutations.faults import DROPPED_FILTER, Fault, list_changes, list_faults
from tests.support.mutations.switches import SWITCH, SwitchInserter
from tests.support.mutations.trial import Trial

SOURCE = """
LIMIT = 1 + 1

def select(rows, amount):
    if amount > LIMIT:
        rows.check()
    return rows.filter(branch=1, year=2018)
"""


class Rows:
    is_checked = False

    def check(self):
        self.is_checked = True

    def filter(self, **conditions):
        return self.is_checked, sorted(conditions)


def test_each_switch_turns_on_its_own_fault_and_no_other(tmp_path):
    (tmp_path / "rows.py").write_text(SOURCE)
    faults = list_faults(tmp_path / "rows.py")
    module = ast.parse(SOURCE)
    module = SwitchInserter([(change, index) for index, change in enumerate(list_changes(module))]).visit(module)
    code = compile(ast.fix_missing_locations(module), "rows.py", "exec")

    def select(turned_on, amount):
        names = {SWITCH: lambda index: index == turned_on}
        exec(code, names)
        return names["select"](Rows(), amount)

    both = ["branch", "year"]
    assert (select(None, 2), select(None, 3)) == ((False, both), (True, both))
    assert {(fault.kind, fault.detail): (select(fault.number, 2), select(fault.number, 3)) for fault in faults} == {
        ("negated condition", "amount > LIMIT"): ((True, both), (False, both)),
        ("moved boundary", "amount > LIMIT"): ((True, both), (True, both)),
        ("deleted call", "rows.check"): ((False, both), (False, both)),
        (DROPPED_FILTER, "branch=1"): ((False, ["year"]), (True, ["year"])),
        (DROPPED_FILTER, "year=2018"): ((False, ["branch"]), (True, ["branch"])),
    }


def test_only_a_fault_that_fails_the_test_on_its_own_is_the_culprit(tmp_path, monkeypatch):
    suspects = [Fault(tmp_path, number, line=1, kind=DROPPED_FILTER) for number in range(7)]
    trial = Trial(switches=None)
    for culprit in suspects:
        monkeypatch.setattr(trial, "fails", lambda item, faults, culprit=culprit: culprit in faults)
        assert trial.find_culprit(None, suspects) == culprit
    monkeypatch.setattr(trial, "fails", lambda item, faults: {suspects[1], suspects[2]} <= set(faults))
    assert trial.find_culprit(None, suspects) is None
