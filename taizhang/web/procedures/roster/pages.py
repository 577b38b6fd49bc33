"""What the roster adds to the pages of registers."""

from taizhang.web.procedures.roster.cards import RosterCard
from taizhang.web.registers.procedure_pages import Includes, ProcedurePages


class RosterPages(ProcedurePages):
    """Shows on the page of an entry what has become of its people."""

    includes = Includes(entry_alerts="procedures/people_alerts.html", under_more="procedures/people_forms.html")
    card_class = RosterCard
