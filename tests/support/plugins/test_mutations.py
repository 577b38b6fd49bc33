"""The recorded mutations still fit the source, and their tests still run in continuous integration."""

import pytest

from tests.support.plugins.mutations import ROOT, load_mutations
from tests.support.plugins.selection import RELEASE, find_part


@pytest.mark.parametrize("mutation", load_mutations(), ids=lambda mutation: mutation.fault)
def test_a_recorded_mutation_changes_one_place_and_names_a_test_of_continuous_integration(mutation):
    assert (ROOT / mutation.file).read_text("utf-8").count(mutation.old) == 1
    file, _separator, function = mutation.test.partition("::")
    assert f"def {function}(" in (ROOT / file).read_text("utf-8")
    assert find_part(ROOT / file) != RELEASE
