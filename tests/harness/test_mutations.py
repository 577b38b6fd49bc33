"""The recorded mutations still fit the source, and their tests still belong to the default run."""

import pytest

from tests.harness.mutations import ROOT, load_mutations
from tests.harness.slow_list import function_exists, name_function, read_slow_list


@pytest.mark.parametrize("mutation", load_mutations(), ids=lambda mutation: mutation.fault)
def test_a_recorded_mutation_changes_one_place_and_names_a_fast_test(mutation):
    assert (ROOT / mutation.file).read_text("utf-8").count(mutation.old) == 1
    function = name_function(mutation.test)
    assert function_exists(function)
    assert function not in read_slow_list()
