"""Runs of events in which each finds its subject. Random events alone seldom get as far as the last of them.

A story has one event a day, and a number lets that many days pass. Other events happen in between.
"""

from collections.abc import Iterator
from datetime import timedelta

STORIES = (
    # Members and branches
    "admit arrive transfer change_details exempt start_floating come_back look_for_transfer_as_secretary",
    "leave correct_ending undo_ending arrive withdraw_person undo_merge",
    "register_twice end_one_record merge_records undo_merge tell_apart",
    "found_branch close_branch import_branch close_branch rename_branch reclassify_branch move_branch",
    "split_branch fill_vacancies collect_dues collect_dues merge_branches take_over_dues appoint replace_secretary",
    "collect_dues merge_on_request_and_undo",
    "pay_voluntarily pay_voluntarily pay_voluntarily merge_branches take_over_dues",
    # Admissions
    "apply_to_join take_first_steps withdraw_application import_applicant undo_imported_applicant",
    "enter_admitted_applicant submit_approval return_approval approve_admission undo_approval admit_on_roster",
    "enter_probationer transfer_probationer register_twice_with_case 10 approve_confirmation",
    "enter_probationer 15 confirm lose_probationer",
    # Transfers
    "issue_letter_inside refuse_letter issue_letter_inside revise_letter press_open_pages accept_letter undo_transfer",
    "issue_letter_inside transfer_despite_letter issue_letter_inside leave_despite_letter arrive_with_letter",
    "issue_letter_out enter_receipt revise_letter press_open_pages confirm_receipt 3 readmit",
    "issue_letter_out enter_receipt leave_despite_receipt confirm_receipt import_departure undo_imported_departure",
    # Imports
    "import_newcomer undo_import import_death import_roster_taken_for_posts import_post_and_undo",
    "preview_coming_confirmation preview_lost_digits upload_damaged_form import_meetings_and_undo",
    # Records and duties
    "record_gathering leave_page_open revise_record press_open_pages return_record withdraw_record plan_gathering",
    "record_gathering record_gathering approve_records give_verdict withdraw_verdict reverse_approval close_decision",
    "approve_empty_record complete_record approve_empty_record uphold_doubted_record award_points reverse_points",
    "make_up_duty find_false_record apply_veto replace_false_record withdraw_false_record",
    "waive_duty withdraw_waiver request_waiver refuse_waiver request_waiver confirm_waiver",
    "explain_duty explain_duty explain_duty replace_explanation press_open_pages answer_explanation",
    # Dues
    "change_income withdraw_assessment collect_dues refund_credit withdraw_payment withdraw_collection",
    "request_relief decide_relief reopen_relief withdraw_relief import_two_part_payments",
    "collect_dues remit_dues withdraw_remitted_collection decide_remittance reopen_remittance withdraw_remittance",
    "enter_opening_balance spend_dues withdraw_expense",
    # Votes
    "open_election hold_election revise_election press_open_pages confirm_election_and_undo confirm_election "
    "reverse_record_of_election revoke_election fill_vacancies return_election cancel_election",
    "open_election hold_election confirm_election fill_vacancies hold_by_election confirm_election_and_undo "
    "confirm_election",
    "open_appraisal announce_grades correct_grade withdraw_graded_record",
    "open_appraisal withdraw_graded_record submit_appraisal_again announce_grades",
    "record_talk open_survey close_survey show_scores object_to_score 12 close_scores",
    # Assessments
    "make_up_duty make_up_duty assess_quarter excuse_lateness raise_objection withdraw_objection raise_objection "
    "answer_objection withdraw_excuse propose_special_score replace_special_score press_open_pages "
    "confirm_special_score 3 publish_results reverse_scored_record waive_scored_duty correct_results "
    "propose_special_score withdraw_special_score lock_results propose_unlocking confirm_unlocking",
    "make_up_duty assess_quarter excuse_lateness withdraw_excuse propose_special_score withdraw_special_score "
    "8 publish_results waive_scored_duty waive_scored_duty correct_results",
    "lock_year unlock_year run_nightly_jobs change_rules declare_holidays",
    # Learning
    "offer_course answer_invitation withdraw_invitation cancel_course",
    "offer_course 70 take_roll remove_attended_course",
    "teach_at_home remove_home_lesson restore_home_lesson set_exam sit_exam withdraw_exam",
    # Offices
    "raise_finding rectify_finding replace_rectification press_open_pages return_rectification rectify_finding "
    "accept_rectification withdraw_finding",
    "plan_visit cancel_visit file_case answer_case issue_circular recall_circular print_birthday_cards",
    "consult_expert withdraw_consultation consult_expert diagnose answer_assignment return_answer",
    "send_form answer_form return_form withdraw_sent_form hold_committee_meeting remove_deciding_meeting",
    "draft_report sign_report 31 draft_report return_report",
    # Registers
    "add_project take_step return_step revise_project press_open_pages confirm_project_step",
    "add_project remove_project",
    "propose_matter vote_on_matter undo_vote vote_on_matter revise_proposed_amount publish_resolution change_amount",
    "submit_list return_list submit_list_again withdraw_list submit_list_again approve_list add_row_to_list "
    "add_row_to_list 40 withdraw_published_list",
    "register_guest register_guest merge_branches see_off_guest issue_certificate leave issue_certificate",
)


def plan_story(story: str) -> Iterator[tuple[timedelta, str]]:
    """Yield the events of a story, each with the time since its first. Most of them need a secretary."""
    days = 0
    for word in ("fill_vacancies", *story.split()):
        if not word.isdecimal():
            yield timedelta(days=days), word
        days += int(word) if word.isdecimal() else 1
