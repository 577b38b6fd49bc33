"""Signals that actions send while their transaction is open."""

from django.dispatch import Signal

posts_listed = Signal()  # posts: those that a list of an office names and that are new; by: who imports
# people: the ids of those of whom a post or a membership has ended; closed: the id of the organisation, if it ends too;
# by: who acts
tenures_ended = Signal()
# person: whose membership was ended on a ground, or whose ending was corrected, undone or followed by a return;
# by: who acts
ending_changed = Signal()
records_merged = Signal()  # people: the ids of the kept record or, after undoing the merge, of both; by: who acts
import_undoing = Signal()  # changes: the logged rows of an import, to which receivers add what goes with them
import_undone = Signal()  # run: the import whose rows were removed or restored; by: who acts
placement_changing = Signal()  # place: of the organisation that is about to change; by: who acts, and may be refused
tree_changed = Signal()  # an organisation was moved, merged or closed, perhaps from a later day on; by: who acts
day_begun = Signal()  # changes that were entered beforehand have taken effect; by: the nightly job
