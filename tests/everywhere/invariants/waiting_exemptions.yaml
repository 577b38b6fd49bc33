# The deciding actions that the to-do page may leave out, grouped by the reason. See test_decisions_wait.py.
without a line:
  It finishes the user's own draft or upload, for which nobody else waits: >
    duties.publish_draft exams.apply_import forms.register_form imports.apply_in_transaction
    inspections.publish_coverage inspections.run_draw registers.convert_workbook
  It is optional, and everything goes on without it: >
    assessments.excuse_lateness assessments.lock_results assignments.return_answer cases.rate_answer
    exams.check_questions experts.store_follow_up inspections.confirm_receipt orgs.merge_people
    second_looks.decline_reading second_looks.store_reading
  It is one step of a longer task, whose line leads to the page that asks for it: >
    assessments.comment_on_report assessments.decide_veto years.lock_year
  The server's operator does it, who has no to-do page: >
    core.confirm_day
not under done:
  Administrators and ordinary members have no such tab: >
    learning.answer_invitation notices.answer_recovery
  It passes the matter on, so that the user has no page of it afterwards: >
    cases.forward_case
  It only takes note of something, or accepts an offer: >
    cases.request_help orgs.tell_people_apart registers.acknowledge_refusal
  Only notices of earlier versions ask for it: >
    records.decide_entry_days
