"""Estimate what a drafted register would cost the organisations that are asked to fill it."""

from datetime import date

from taizhang.domain.imports.files import storage
from taizhang.domain.orgs.models import ImportRun
from taizhang.domain.registers.definitions.reader.files import parse_definition
from taizhang.domain.registers.imports.rows import NEW
from taizhang.domain.registers.versions.burden import RegisterCost, estimate_register_cost


def estimate_run_cost(run: ImportRun, on: date) -> RegisterCost:
    """Estimate the cost of the register that the previewed `run` drafts. Any other import costs nothing."""
    outline = storage.remembered(run).get("outline") if run.answers.get(NEW) else None
    if not outline:
        return RegisterCost()
    return estimate_register_cost(parse_definition(outline["complete_text"].encode(), ""), on)
