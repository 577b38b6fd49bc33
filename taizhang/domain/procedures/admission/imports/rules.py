"""The rules by which the engine of registers imports a list of applicants."""

from taizhang.domain.registers.imports.rules import ImportRules


class ApplicantImportRules(ImportRules):
    """Imports applicants together with their people, and keeps them in agreement with the roster."""

    rows_name_branches = True
