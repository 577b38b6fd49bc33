# Each kind of bad input, and the tests that show that it is refused in words and leaves nothing half-written.
'A wrong file type':
  - test_a_file_of_a_wrong_type_with_macros_or_too_large_is_refused
  - test_a_file_of_another_kind_is_refused_whatever_its_name
  - test_what_is_refused_leaves_nothing
  - test_pages_programs_and_old_formats_are_no_evidence
'A macro workbook':
  - test_a_file_of_a_wrong_type_with_macros_or_too_large_is_refused
  - test_a_workbook_with_macros_is_refused
  - test_a_workbook_with_macros_is_refused_by_its_ending_too
'A zip bomb':
  - test_a_file_of_a_wrong_type_with_macros_or_too_large_is_refused
  - test_a_workbook_that_unpacks_to_far_more_than_it_is_refused
  - test_a_workbook_that_lies_about_its_size_is_refused
  - test_a_workbook_of_thousands_of_parts_is_refused
  - test_an_alias_bomb_is_refused_before_it_grows
'100,000 rows':
  - test_a_file_of_a_wrong_type_with_macros_or_too_large_is_refused
  - test_a_hundred_thousand_lines_of_divisions_are_refused
  - test_a_cell_far_out_is_refused_before_anything_reserves_room_for_it
'Duplicate identity numbers':
  - test_an_identity_number_that_is_impossible_or_belongs_to_another_member_is_refused
  - test_an_identity_number_twice_refuses_both_rows
  - test_one_person_entered_by_two_branches_at_once_is_entered_once
'A check digit that fails':
  - test_an_identity_number_that_is_impossible_or_belongs_to_another_member_is_refused
  - test_one_mistyped_digit_is_always_noticed
  - test_a_wrong_cell_is_told_with_its_heading
'Full-width digits, spaces or an apostrophe in an identity or telephone number: read, proven by the check digit':
  - test_the_check_digit_proves_an_identity_number_however_it_is_typed
  - test_a_telephone_number_is_read_however_it_is_typed
'A date in 2118':
  - test_another_century.py
  - test_a_wrong_cell_is_told_with_its_heading
'A member of two branches':
  - test_an_identity_number_that_is_impossible_or_belongs_to_another_member_is_refused
  - test_one_person_transferred_to_two_branches_at_once_belongs_to_one
  - test_a_member_of_another_branch_is_refused_without_saying_which
'A cycle in the tree':
  - test_a_cycle_in_the_tree
  - test_two_moves_at_once_never_close_a_cycle
  - test_a_cycle_of_two_is_told_for_both
'An unknown institution code':
  - test_an_unknown_institution_an_overlapping_pack_and_a_vote_without_voters_are_refused
  - test_records.py
  - test_every_error_stands_beside_what_was_typed
'A pack with overlapping validity':
  - test_an_unknown_institution_an_overlapping_pack_and_a_vote_without_voters_are_refused
  - test_a_version_that_does_not_begin_after_the_others_overlaps_them
  - test_no_version_begins_in_a_period_that_is_issued
'A scheme with weights of nought or 99, a cycle, a leaf naming no measure, overlapping grades, a share that cannot be met, a category without a tree':
  - test_a_scheme_that_is_wrong_is_told_by_line_and_path
  - test_each_mistake_is_named_with_its_line_and_path
  - test_parts_that_would_grow_without_end_are_refused_before_they_grow
  - test_a_scheme_never_reaches_back_to_a_closed_period
'A quorum of zero voters':
  - test_an_unknown_institution_an_overlapping_pack_and_a_vote_without_voters_are_refused
  - test_numbers_that_cannot_be_are_refused
  - test_a_vote_of_nobody_is_refused
'A connection lost in mid-upload':
  - test_a_connection_lost_in_mid_upload
  - test_a_connection_that_breaks_in_mid_upload_leaves_nothing
'The same form sent twice':
  - test_the_same_form_sent_twice
  - test_the_same_form_sent_twice_at_once_is_one_record
  - test_actions_concurrency.py
  - test_the_same_entry_sent_twice_founds_one_organisation
'Two reviewers at once':
  - test_two_reviewers_at_once
  - test_of_two_approvals_of_one_record_one_wins_and_points_are_posted_once
  - test_of_two_reviewers_at_once_one_approves_and_the_other_is_told
'A full disk':
  - test_a_full_disk
  - test_a_disk_that_fills_up_after_the_file_was_stored
  - test_a_disk_that_is_full_before_any_page_is_reached
  - test_a_full_disk_is_a_sentence_and_leaves_no_part_of_the_file
  - test_a_disk_that_takes_no_more_leaves_nothing_half_written
'Fuzzed API':
  - test_generated_requests.py
  - test_bad_input.py
'Forged ids':
  - test_forged_identifiers.py
  - test_bad_input.py
  - test_a_secret_that_differs_in_one_sign_finds_nothing
'Someone else''s filter link':
  - test_a_link_opens_the_list_within_the_reach_of_whoever_opens_it
  - test_a_forged_link_is_a_sentence
'An expired feed':
  - test_an_expired_one_is_gone_and_says_how_to_renew
  - test_an_expired_feed_says_so_and_is_renewed_at_the_same_address
'Formula text in names exported to .xlsx':
  - test_a_formula_as_a_name_is_a_text_in_every_workbook
  - test_a_text_that_begins_like_a_formula_stays_text_and_shows_no_apostrophe
  - test_a_formula_behind_unseen_signs_is_written_without_them
'Right-to-left and zero-width characters':
  - test_a_name_that_reads_otherwise_than_it_is_enters_by_no_door
  - test_a_roster_with_such_a_name_is_told_by_row_and_column
  - test_the_forms_refuse_it_in_a_sentence_and_keep_nothing
  - test_signs_of_no_width_fall_out_of_a_roster
  - test_hidden_characters.py
  - test_signs_that_hide_or_control_are_refused_with_their_field
  - test_texts_read_as_they_are_and_make_no_events_of_their_own
  - test_characters.py
'Emoji and rare characters in names':
  - test_a_rare_name_reads_the_same_on_page_paper_sheet_and_by_the_interface
  - test_titles_of_gatherings_and_their_calendars_keep_them_too
  - test_emoji_and_rare_characters_are_kept_as_they_are
  - test_a_workbook_gives_emoji_and_rare_characters_back
  - test_rare_signs_of_names_are_kept
'A 10 MB note; more fields than a form has':
  - test_no_form_takes_it_and_the_sentence_leads_back_to_what_was_typed
  - test_a_script_and_a_part_of_a_page_are_told_so_too
  - test_it_is_said_also_before_the_form_is_known_to_be_ours
  - test_more_fields_than_a_form_has_are_refused_in_a_sentence
  - test_the_interface_refuses_it_with_a_code
  - test_no_more_of_it_is_read_than_a_form_may_hold
  - test_what_a_form_can_carry_and_a_record_cannot_is_shown_again_as_it_was_typed
  - test_of_too_long_a_complaint_every_word_stands_in_the_form_again
  - test_of_too_long_a_circular_every_word_stands_in_the_form_again
  - test_the_action_refuses_it_whoever_asks
'Clock and time-zone tricks':
  - test_what_is_tomorrow_in_shanghai_is_not_recorded_and_what_is_today_there_is
  - test_a_day_that_does_not_exist_is_a_sentence_on_page_form_and_interface
  - test_no_page_is_shown_as_of_a_day_out_of_reach
  - test_the_interface_takes_days_and_no_moments_of_another_zone
  - test_a_wrong_clock_makes_no_work_and_takes_none_away
  - test_the_zone_of_the_server_changes_no_day
  - test_a_form_acts_today_whatever_day_its_address_names
  - test_moments_that_the_interface_tells_carry_their_zone
  - test_hours_are_those_of_shanghai_whatever_day_it_is_in_greenwich
'Identifiers no form offered':
  - test_forged_identifiers.py
  - test_a_record_of_another_organisation_cannot_be_overwritten
'Control signs and addresses that cannot be read':
  - test_addresses.py
  - test_a_day_that_cannot_be_shown_is_refused_in_a_sentence
'Filled sheets of paper: the same file twice, a copy for a second gathering, another branch''s, forged or unreadable identities, other rules':
  - test_the_same_workbook_twice_records_nothing_twice
  - test_a_copy_of_a_used_sheet_is_no_sheet_of_another_gathering
  - test_a_sheet_of_another_branch_is_refused_by_name_of_its_code
  - test_a_forged_identity_is_refused_in_words
  - test_the_record_of_another_organisation_is_never_written_over
'Sheets rebuilt, merged, written beside the boxes, with formulas, macros or bombs; boxes that cannot be read':
  - test_a_rebuilt_sheet_is_refused
  - test_what_is_written_beside_the_boxes_would_be_lost_and_is_refused
  - test_a_formula_is_refused_with_its_cell
  - test_macros_and_bombs_are_refused
  - test_what_stands_in_a_box_is_told_with_its_cell
'Words beside a name that tell neither presence nor absence; words on labels or in free places of the roll':
  - test_what_stands_in_a_box_is_told_with_its_cell
  - test_transcript_own_words.py
'Lists of divisions whose codes were shortened or dragged down by a spreadsheet':
  - test_codes_that_a_spreadsheet_shortened_are_refused_once_and_in_words
  - test_parents_that_were_dragged_down_are_one_sentence_that_names_the_column
'What programs send: broken JSON, signs, ids, versions':
  - test_bad_input.py
  - test_generated_requests.py
  - test_concurrency.py
  - test_changing.py
'Keys forged, expired, revoked, narrower than their person':
  - test_who_sends_no_key_is_told_where_keys_are_made
  - test_an_expired_key_opens_nothing
  - test_a_key_loses_what_its_person_loses
  - test_keys.py
'A forged receipt code; another''s case, reading or value':
  - test_a_forged_code_is_answered_in_a_sentence
  - test_others_cases_and_forged_identifiers_are_not_there
  - test_nobody_else_opens_answers_or_declines_it
  - test_the_value_is_no_business_of_others
'Whoever gives no name':
  - test_without_a_name_nothing_leads_to_the_person_even_when_signed_in
  - test_what_is_said_not_to_be_stored_is_not_stored
'Many who file at once; a flood from one place; a program that fills every field':
  - test_of_many_who_file_at_once_each_has_a_number_of_its_own_without_gaps
  - test_a_flood_from_one_place_is_refused_and_others_still_pass
  - test_what_a_program_or_a_slip_sends_is_refused_and_nothing_is_filed
'Signs that cannot be seen, and numbers of persons, in what people write':
  - test_numbers_of_persons_are_masked_and_unseen_signs_are_dropped
'A national export that is none, or of somebody else''s branch':
  - test_a_file_that_is_none_is_refused_in_a_sentence
  - test_somebody_of_another_branch_is_not_told_about
'Wild cards, markup, emoji, endless words in the search; a whole identity number in an address':
  - test_strange_words_find_nothing_and_harm_nothing
  - test_a_whole_number_in_an_address_is_answered_with_a_warning_and_not_written_back
  - test_palette.py
'The history of what is another''s, or is gone':
  - test_the_history_of_anything_is_judged_by_what_it_is
  - test_a_row_that_is_gone_is_judged_by_its_last_entry
'Asking the register who is in it, digit by digit':
  - test_the_register_cannot_be_asked_who_is_in_it
'Guests without end, names that are stories':
  - test_too_long_a_name_and_too_many_guests_are_refused_in_a_sentence
'A return taken back too late':
  - test_what_was_handed_in_again_or_is_being_mended_is_not_recalled
'Points typed, for oneself, without a clause, in a closed year':
  - test_what_may_not_be_is_refused_and_nothing_is_written
  - test_a_bonus_is_entered_told_and_undone
'A street that renames or closes itself':
  - test_a_street_does_not_rename_move_or_close_itself
'A forged, expired or revoked calendar address, one whose maker left, thousands of tries':
  - test_views_calendar.py
  - test_a_secret_that_differs_in_one_sign_finds_nothing
  - test_an_officer_who_left_reads_nothing_of_the_post
'Formulas, turning signs and lines of their own in titles read by calendar programs; midnight in another time zone':
  - test_texts_read_as_they_are_and_make_no_events_of_their_own
  - test_hours_are_those_of_shanghai_whatever_day_it_is_in_greenwich
'Holidays that cannot be read, a sheet that is none, years out of reach, days changed again since':
  - test_calendar_changes.py
'A unit without a supervision group or with two, a second draft, a version before the last, a forged moment to undo':
  - test_supervision.py
  - test_views.py
'A checklist item answered twice from two phones, a visit uploaded a month late by a clock in 1970, a photo of 200 MB, a phone in other hands':
  - test_visits.py
  - test_observations.py
  - test_observations_pictures.py
'Two visits too close, a second plan, another district, the past':
  - test_visits.py
  - test_plans.py
  - test_visits_concurrency.py
'A recount by two inspectors at once, of one''s own organisation, of a visit to come, of others'' records, of impossible numbers, without a word why':
  - test_recounts.py
  - test_what_is_refused_stands_again_as_it_was_typed
'A judgement about one''s own organisation, without a word why, of what is not within reach':
  - test_actions.py
  - test_anomalies.py
'A finding without an observation; a rectification accepted by its own author or without a plan; a deduction without a rectification; a letter too early, out of turn or about what is settled; a red light without help':
  - test_bad_findings.py
  - test_findings.py
  - test_rectification.py
  - test_a_red_branch_is_offered_help_before_it_gets_a_letter_or_loses_points
  - test_whoever_answers_for_it_or_handed_it_in_cannot_accept_it
'A period not over, of another kind, without a scheme, or of which nobody has a category that it judges; closed twice or by two at once; facts that change during a close':
  - test_a_period_is_not_closed_too_early_without_a_scheme_or_on_facts_that_have_changed
  - test_a_closed_period_is_neither_closed_again_nor_marked
  - test_a_period_that_is_not_over_is_not_closed
  - test_a_period_that_no_scheme_judges_is_refused
  - test_what_a_later_version_judges_is_not_closed_by_the_one_before
  - test_a_period_is_closed_once
  - test_what_changed_since_whoever_closes_looked_is_refused
  - test_a_period_closed_by_two_at_once_is_closed_once
  - test_facts_that_change_while_a_period_is_closed_refuse_the_close
'An objection after its window, to nothing, in no words; answered by who marked, who decided, who objected or who belongs there':
  - test_an_objection_is_raised_within_its_window_and_answered_once_by_somebody_impartial
  - test_an_objection_after_the_window_is_refused_with_its_last_day
  - test_an_objection_needs_words_and_a_part_that_exists
  - test_who_gave_the_mark_does_not_answer_the_objection_to_it
  - test_who_decided_on_another_result_does_not_answer_the_objection_to_it
  - test_nobody_answers_his_own_objection
'Marks of one''s own organisation, above the whole, ahead of time, after or during the close':
  - test_a_mark_of_ones_own_organisation
  - test_a_closed_period_is_neither_closed_again_nor_marked
  - test_what_is_no_mark_is_refused_and_nothing_written
  - test_nobody_marks_the_organisation_to_which_he_belongs
  - test_a_mark_on_which_a_closed_period_stands_is_neither_given_nor_taken_back
  - test_a_mark_given_while_a_period_is_closed_is_refused
'A vote on oneself, twice, with a forged or wrong code, before the opening, beside or after the close; a report or a comment missing; counts changed past the program':
  - test_a_member_of_the_panel_scoring_himself
  - test_review_reports.py
  - test_review_reports_concurrency.py
  - test_review_meetings.py
'A locked result, and the records it rests on, changed by one person alone':
  - test_what_is_locked
  - test_a_decision_of_one_person_alone
  - test_what_is_locked_is_changed_by_nobody_alone_and_the_refusal_says_how
  - test_what_met_a_duty_of_a_locked_quarter_is_not_taken_back_before_two_persons_unlock_it
  - test_whoever_proposed_does_not_confirm_and_neither_does_a_program
  - test_a_record_on_which_locked_results_rest_is_not_taken_back
  - test_what_met_a_duty_is_not_taken_back_while_the_results_that_rest_on_it_are_locked
'Somebody else''s saved filter, a forged, ended or removed link, an address that is no list':
  - test_nobody_changes_a_filter_of_somebody_else
  - test_a_forged_link_is_a_sentence
  - test_a_link_opens_the_list_within_the_reach_of_whoever_opens_it
  - test_an_address_that_is_no_list_is_refused
'A consultation without words or fields, with others'' records, sent twice, answered by nobody, by two at once, by one of the organisation itself; prescriptions of yesterday; an answer taken back after it was carried out; a case meeting without a case':
  - test_actions.py
  - test_views.py
'Unknown columns, sorts and places of a list; too many rows at once':
  - test_an_unknown_column_or_sort_is_a_sentence_on_every_list
  - test_a_selection_is_what_was_ticked_or_everything
  - test_nothing_chosen_or_nothing_within_reach_is_a_sentence
'Quorum of 21 and of 20; election four fifths of 21; two thirds of 9 and of 10':
  - test_a_share_is_reached_by_the_smallest_number_that_the_rule_asks
'At most a third excellent: 20, 21, 2':
  - test_at_most_a_third_may_be_rated_excellent
'Terms of three and five years from 2026-06-15, notice half a year before':
  - test_a_term_ends_after_its_years_with_half_a_year_of_notice
'Recruitment: the talk, the candidate, the decision above, the end of probation':
  - test_vectors.py
  - test_the_talk_is_due_a_month_after_the_application
'Not applicable: 100 − 8 − 4 = 88, all else full is 100.00':
  - test_a_branch_without_committee_and_groups_is_not_punished_for_them
'Lights: 0–2, 3–6, 7 and more':
  - test_lights_of_qimen
  - test_the_light_follows_the_thresholds_of_the_pack
'Training: 32 and 56 hours, article 23 not applicable':
  - test_no_burden.py
'Credit codes and identity numbers':
  - test_identity.py
