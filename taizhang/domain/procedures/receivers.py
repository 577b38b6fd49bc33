"""Signal receivers that update register entries after every action, change of the tree, new day and undone import."""

from typing import Any

from django.dispatch import receiver

from taizhang.core.actions import Note, action_finishing, consequences
from taizhang.core.actor import Actor
from taizhang.core.cache import request_cache
from taizhang.core.tracking import Changes
from taizhang.core.undo import row_log
from taizhang.domain.orgs.kinds import TREE_TABLES
from taizhang.domain.orgs.models import ImportRun
from taizhang.domain.orgs.signals import day_begun, import_undoing, import_undone, tree_changed
from taizhang.domain.procedures.admission.actions.details import mirror_details
from taizhang.domain.procedures.changes import read_changes
from taizhang.domain.procedures.roster.actions.absences import add_entries_of_newcomers, reconcile_floating_members
from taizhang.domain.procedures.roster.actions.entries import (
    pass_entries_to_successors,
    relocate_all_entries,
    relocate_changed_entries,
)
from taizhang.domain.procedures.transfers.actions.roster_transfers import reconcile_transfers, restore_refusals
from taizhang.domain.registers.actions.effects.facts import update_fact_duties
from taizhang.domain.registers.actions.effects.turns import update_changed_turns
from taizhang.domain.registers.actions.upkeep import update_all_turns, update_turns_for_day, update_turns_for_tree
from taizhang.domain.registers.models import Register


@receiver(action_finishing, dispatch_uid="taizhang.procedures-after-an-action")
def update_after_action(changes: Changes, notes: list[Note], **_signal: Any) -> None:
    """Update the registers after any action, so that no action has to do so itself.

    An action that concerns no register costs no query.
    """
    if notes:
        # None of the updates publishes a register version or changes the tree, so these tables are read only once.
        with request_cache(tables=(Register._meta.db_table, *TREE_TABLES)):
            _update_in_order(changes, notes)


@receiver(tree_changed, dispatch_uid="taizhang.turns-in-a-changed-tree")
def update_after_tree_change(by: Actor, **_signal: Any) -> None:
    """Move the entries of merged organisations to their successors, then reassign pending tasks and deadlines."""
    pass_entries_to_successors(by)
    update_turns_for_tree(by)


@receiver(day_begun, dispatch_uid="taizhang.turns-of-a-new-day")
def update_for_new_day(by: Actor, **_signal: Any) -> None:
    """Update register entries at the start of a new day.

    Entries follow members who belong to another organisation from today. Then the tasks that have become due are
    stored.
    """
    relocate_all_entries(by)
    update_turns_for_day(by)


@receiver(import_undoing, dispatch_uid="taizhang.entries-of-undone-people")
def include_entries_in_undoing(changes: row_log.Changes, **_signal: Any) -> None:
    """Add the entries that an import opened for new floating members to the rows that undoing the import removes."""
    add_entries_of_newcomers(changes)


@receiver(import_undone, dispatch_uid="taizhang.turns-after-an-undone-import")
def update_after_undone_import(run: ImportRun, by: Actor, **_signal: Any) -> None:
    """After an import is undone, update which organisations hold register entries and who must act next.

    Undoing may have changed the tree. An import of a register cannot change the tree, so it is skipped.
    """
    # Every command with an action imports this file, and few need the following one.
    from taizhang.domain.registers.imports.kind import get_register_import

    if run.kind != get_register_import().key:
        pass_entries_to_successors(by)
        update_all_turns(by=by)


def _update_in_order(changes: Changes, notes: list[Note]) -> None:
    changed = read_changes(changes, notes)

    # The roster comes first. It may refuse the action, and it decides who keeps each entry and whether it is open.
    with consequences(changes, notes):
        relocate_changed_entries(changed)

    # An absence is compared with the entries that are open after that, and a new entry goes to the present branch.
    with consequences(changes, notes):
        reconcile_floating_members(changed)

    # A letter is compared with the roster only once its entry is with the right keeper.
    with consequences(changes, notes):
        reconcile_transfers(changed)
        restore_refusals(changed)

    # Turns are calculated from the entries, so they wait until all these have added, moved and closed theirs.
    entries = update_changed_turns(changes, notes)

    # The same holds for the duties that steps and log rows meet, and for their points.
    with consequences(changes, notes):
        update_fact_duties(entries, changes, notes)

    # An application shares its details only with a person of its own branch, so it must have moved already. A reopened
    # one is refused here if the roster has just closed it, or its rival, as a duplicate.
    with consequences(changes, notes):
        mirror_details(changed)
