"""Add exams to the home pages, the history, the learning page, a member's own page and the search box."""

from taizhang.modules.exams import additions, asking, marking_lines, past_decisions
from taizhang.modules.exams.actions.exams import ExamTerms
from taizhang.modules.exams.bank_lookups import find_bank, find_paper, find_question
from taizhang.web.additions import handover_list, home_page
from taizhang.web.history.subject_kinds import INPUT_CLASSES, PAGE_LOOKUPS
from taizhang.web.me.cards import register_lines, register_sheets

HOME_TABLES = ("exams_exam",)  # The tables that the exam lines on home pages read.

PAGE_LOOKUPS.update(bank=find_bank, bankquestion=find_question, paper=find_paper)
INPUT_CLASSES.update(exam=ExamTerms)
register_lines("exams", additions.list_own_lines, order=30)
register_sheets("exams", additions.list_own_sheets)
home_page.register("exams", additions.add_to_home, order=50, reads=HOME_TABLES)
handover_list.register("exams", additions.add_to_handover, order=50)
home_page.register("short answers", marking_lines.list_unmarked_exams, order=50)
additions.register_views()
asking.register()
past_decisions.register()
