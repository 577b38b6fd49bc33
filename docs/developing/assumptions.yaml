# What the code takes for granted of services, formats and libraries that others make: the assumption, where they say so,
# the code that relies on it and the tests that hold it. Read the source again before you change that code.
E-mail:
  assumption: >-
    providers put mail off with 5yz too, at any stage (“550 Ip frequency limited”), in UTF-8 or GBK; only 5.1.1 and its
    kin, or words, say that a mailbox does not exist; 5.7.x and a refused sender concern every message; one connection
    takes many
  source: >-
    RFC 5321, 4.2.1 and 4.3.2; RFC 3463, 3.2 and 3.8; Tencent Mail, help on refusals; Alibaba Mail, FAQ 109009; Gmail,
    SMTP errors and codes
  code:
    - taizhang/domain/notices/connectors/email.py
    - taizhang/domain/notices/connectors/wording.py
  tests:
    - test_mail_that_is_put_off_waits_and_its_channel_is_left_alone
    - test_mail_is_given_up_only_where_the_mailbox_does_not_exist
    - test_a_recipient_refused_for_good_is_given_up_and_one_refused_for_now_is_not
Prepared statements:
  assumption: >-
    a statement of PREPARE lasts for the session, also after a rollback; with plan_cache_mode = force_generic_plan it is
    planned once; a cursor that binds on the client sends several statements at once and returns each result
  source: PostgreSQL's view pg_prepared_statements and psycopg's ClientCursor, as these tests observe them
  code:
    - taizhang/core/statements/execution.py
  tests:
    - test_a_statement_outlasts_a_rollback_and_a_new_connection
    - test_branches_share_one_queryset_and_one_plan_and_get_their_own_rows
    - test_several_statements_take_one_round_trip_and_keep_their_order
Encodings of text:
  assumption: >-
    restricted to UTF-8, UTF-16 and GB 18030, chardet prefers UTF-8 wherever the bytes are valid in it, and names an
    encoding that removes the byte-order mark
  source: chardet, the documentation of detect, and as these tests observe it
  code:
    - taizhang/kernel/file_formats/files.py
  tests:
    - test_text_is_read_in_every_encoding_and_with_every_delimiter
    - test_signs_and_late_chinese_do_not_hide_the_encoding
Checks of foreign keys:
  assumption: >-
    a connection keeps the plan of each check; after DISCARD PLANS it is made again for the present size of the table,
    also without ANALYZE
  source: PostgreSQL's view pg_stat_xact_user_tables, as this test observes it
  code:
    - taizhang/core/database/planner.py
  tests:
    - test_a_large_action_does_not_check_its_keys_by_a_plan_for_a_tiny_table
Webhook:
  assumption: >-
    2xx takes a message unless the JSON of the answer names an error code; 429 and 5xx may pass, after
    Retry-After; 404 and 410 concern the address, not the message; some frameworks answer code 1 for success and 0
    for failure
  source: RFC 9110, 10.2.3 and 15.5.11; RFC 6585, 4; ThinkCMF, 状态码说明
  code:
    - taizhang/domain/notices/connectors/posting.py
    - taizhang/domain/notices/connectors/webhook.py
  tests:
    - test_where_one_means_success_and_zero_failure_the_words_decide
    - test_an_address_that_is_gone_is_asked_now_and_then_and_loses_nothing
WeCom group bot:
  assumption: >-
    refuses within HTTP 200 by errcode; a text has up to 2,048 bytes; 20 messages a minute; mentions by mobile
    number
  source: 企业微信开发者中心，群机器人配置说明 (91770)
  code:
    - taizhang/domain/notices/connectors/robots.py
  tests:
    - test_a_long_digest_is_cut_to_what_the_robot_takes
DingTalk group bot:
  assumption: >-
    refuses within HTTP 200 by errcode; signed in the address by milliseconds and secret, within an hour; 20
    messages a minute, then ten minutes of silence; mentions a number only if the text has it too
  source: 钉钉开放平台，自定义机器人接入、自定义机器人安全设置
  code:
    - taizhang/domain/notices/connectors/robots.py
  tests:
    - test_a_refusal_within_http_200_is_a_failure_with_its_words
    - test_a_message_to_a_group_names_its_person_and_shows_no_number
Feishu group bot:
  assumption: >-
    refuses within HTTP 200 by code; signed in the body by seconds and secret, within an hour; 100 messages a
    minute and 5 a second, bodies up to 20 KB
  source: 飞书开放平台，自定义机器人使用指南
  code:
    - taizhang/domain/notices/connectors/robots.py
  tests:
    - test_feishu_is_sent_no_more_than_five_a_second
Compressing proxy:
  assumption: makes W/"…" (nginx) or "…-gzip" (Apache) of a strong ETag
  source: nginx, CHANGES 1.7.3; Apache, mod_deflate, DeflateAlterETag; RFC 9110, 13.1.2
  code:
    - taizhang/web/api/responses.py
  tests:
    - test_a_version_survives_a_proxy_that_compresses
Load balancers:
  assumption: ask the machine by its address over plain HTTP, and take 200 to 399 for healthy
  source: Kubernetes, Configure Liveness, Readiness and Startup Probes; Django, SECURE_REDIRECT_EXEMPT
  code:
    - taizhang/config/requests/middleware.py
  tests:
    - test_a_balancer_that_asks_the_machine_itself_hears_how_the_database_is
nginx with several machines:
  assumption: sends a POST to the next machine only if it could not be sent to the first
  source: nginx, proxy_next_upstream; tried with nginx 1.22
  code:
    - deploy/cluster/nginx-upstream.conf
  tests:
    - test_a_form_for_a_stopped_machine_goes_to_the_next
    - test_a_form_that_a_machine_has_received_is_not_sent_to_another
NFS:
  assumption: >-
    does not pass on the lock of a folder, grants an exclusive lock only on a file that is open for writing, and does
    not append atomically; the tests imitate the rules for locks, and no real NFS was tried
  source: flock(2), NFS details; open(2), O_APPEND; Linux, nfs_dir_operations in fs/nfs/dir.c
  code:
    - taizhang/core/files/file_locks.py
    - taizhang/core/verification/witness.py
  tests:
    - test_shared_folder.py
Files in memory:
  assumption: >-
    a file of memfd_create can be opened again, with its own position, at /proc/PID/fd; XlsxWriter writes temporary
    files only to `tmpdir`, and none with `in_memory`; zipfile seeks back only to the header of its current entry
  source: memfd_create(2); proc_pid_fd(5); XlsxWriter, the Workbook class; CPython, Lib/zipfile/__init__.py
  code:
    - taizhang/kernel/system/memory_files.py
    - taizhang/kernel/file_formats/zip_streams.py
    - taizhang/core/files/workbooks.py
  tests:
    - test_a_waiting_import_and_an_archive_lie_nowhere_in_clear
Patroni:
  assumption: >-
    in strict synchronous mode, always requires a replica for a commit and promotes only that replica, which the driver
    then finds among the listed hosts
  source: Patroni 3.0, patroni/ha.py; ./dev soak tries the promotion
  code:
    - deploy/cluster/patroni.yml
    - deploy/cluster/district.env
  tests:
    - test_no_commit_is_acknowledged_by_one_machine_alone
    - test_django_is_given_all_database_machines_and_keeps_one_witness
PgBouncer:
  assumption: >-
    refuses start-up parameters that it neither tracks nor ignores; in session mode a connection stays with its
    client; in the other modes a second client's transaction takes the idle server process, whose number then differs
    for the first; from 1.24 on, prepared statements do not show the mode
  source: >-
    PgBouncer, pool_mode, ignore_startup_parameters, max_prepared_statements; pgbouncer/pgbouncer, pull request
    908
  code:
    - taizhang/config/postgres/database.py
  tests:
    - test_where_connections_go_from_hand_to_hand_no_command_starts
Safari:
  assumption: deletes what a page keeps after seven days without a visit, unless it stands on the home screen
  source: WebKit, Full Third-Party Cookie Blocking and More; Updates to Storage Policy
  code:
    - taizhang/web/static/js/field/start.js
  tests:
    - test_a_browser_that_promises_nothing_is_told_of_while_something_waits
Old browsers:
  assumption: >-
    Windows 7 and 8.1 end with Chrome 109, older iPhones with Safari 15; neither calculates colours, and a declaration
    that does so with var() is not dropped but makes the property unset; Safari 15 lacks some functions of scripts
  source: MDN, browser compatibility; CSS Custom Properties, 3.1; Google, Sunsetting support for Windows 7 / 8.1
  code:
    - taizhang/web/static/css/tokens.css
    - taizhang/web/static/css/base.css
    - taizhang/web/static/js/field/sending.js
  tests:
    - test_no_style_sheet_needs_a_newer_browser
    - test_no_script_needs_a_newer_browser
    - test_every_element_has_its_colours_where_none_are_calculated
QR codes:
  assumption: are read only dark on light, with four light modules around them
  source: ISO/IEC 18004
  code:
    - taizhang/web/ui/requests/public_address.py
    - taizhang/domain/reports/files.py
  tests:
    - test_the_code_on_a_report_has_the_public_address_and_its_margin
Calendar programs:
  assumption: >-
    Google shows entries of a private class as “busy”; Outlook reads X-PUBLISHED-TTL, others REFRESH-INTERVAL; the
    stamp of an entry is its last change only where no METHOD stands, which Apple refuses
  source: >-
    RFC 7986, 5.7; RFC 5545, 3.8.1.3 and 3.8.7.2; icalendar/icalendar, issue 230; Sonarr/Sonarr, issue 6065;
    UWFlow/uwflow, pull request 108
  code:
    - taizhang/domain/feeds/ical.py
  tests:
    - test_readers_show_it_and_know_how_often_to_look
    - test_the_stamp_of_an_entry_is_its_last_change
Word:
  assumption: >-
    gives quotation marks and dashes the Latin font unless a run hints at the Chinese one; follows the widths of
    cells, not of columns
  source: MS-OI29500, 2.1.88; python-openxml/python-docx, issues 161 and 360
  code:
    - taizhang/domain/reports/typesetting/word_styles.py
  tests:
    - test_quotation_marks_and_dashes_take_the_font_for_chinese
    - test_each_cell_is_as_wide_as_its_column
Official documents:
  assumption: have their parts where the standard puts them; what is signed bears a seal
  source: GB/T 9704-2012; 党政机关公文处理工作条例, article 9 (13)
  code:
    - taizhang/domain/reports/typesetting/pdf.py
  tests:
    - test_a_seal_covers_name_and_day
    - test_a_letter_has_two_double_rules_and_no_number_on_its_first_page
Red heads:
  assumption: >-
    a document number has a series, a year in hexagonal brackets and a serial without 第 or leading zeros; a title has
    the issuer, the subject and one of 15 statutory kinds; a document that goes upwards names its signer
  source: GB/T 9704-2012, 7.2.5, 7.2.6 and 7.4.2; 党政机关公文处理工作条例, articles 8 and 9, as others quote them
  code:
    - taizhang/kernel/text/document_numbers.py
    - taizhang/domain/reports/addressing.py
  tests:
    - test_every_usual_spelling_is_the_same_number
    - test_a_measure_is_issued_by_a_notice_with_the_addressing_of_the_last_one
    - test_the_yearly_report_goes_to_the_office_above_and_names_its_signer
Page breaks in Typst:
  assumption: a sticky block moves to the page of what follows it, and a query tells on which page a cell ends
  source: observed in the PDFs that the test compiles
  code:
    - taizhang/domain/reports/typesetting/gongwen.typ
  tests:
    - test_the_last_row_of_a_long_table_stays_with_the_signature_under_its_heads
PDF/A:
  assumption: >-
    a file needs a date, a description of each attachment, and a glyph for every character; veraPDF 1.31 misreads an
    embedded CFF font that has no Notice entry; one Typst compiler serves one thread at a time
  source: ISO 19005-3, 6.2.11 and 6.8; the Typst reference, PDF; veraPDF-parser, CFFFontBaseParser
  code:
    - taizhang/domain/reports/typesetting/compilers.py
    - taizhang/domain/reports/typesetting/pdf.py
  tests:
    - test_verapdf_accepts_every_form_and_rejects_a_plain_pdf
    - test_several_threads_typeset_at_once
Workbooks that are read:
  assumption: >-
    a failed formula reads like an empty cell; the first sheet may be a hidden one; a program that cannot calculate
    writes 0 and asks for a calculation (fullCalcOnLoad)
  source: dimastbk/python-calamine, issue 105; XlsxWriter, Working with Formulas
  code:
    - taizhang/kernel/tables/readers/workbooks.py
    - taizhang/kernel/tables/readers/cell_values.py
    - taizhang/kernel/tables/readers/markup.py
  tests:
    - test_hidden_rows_and_failed_formulas_are_known
    - test_hidden_sheets_do_not_count
    - test_a_formula_that_its_writer_never_calculated_is_no_nought
Formats of cells:
  assumption: >-
    numbers from 27 to 58 are those of the language of the program: a Chinese Excel shows year and month by 57; a
    comma at the end divides by a thousand
  source: ECMA-376, part 1, 18.8.30
  code:
    - taizhang/kernel/tables/number_formats/format_codes.py
    - taizhang/kernel/tables/number_formats/formats.py
  tests:
    - test_what_a_format_shows
    - test_times_and_the_built_in_chinese_formats_are_read_alike_from_both_kinds_of_workbook
Old workbooks:
  assumption: >-
    one that is only protected against changes is encrypted with a fixed password; PHPExcel uses a sector twice; xlrd
    has no code for the Chinese built-in formats
  source: MS-OFFCRYPTO, 2.4.2.3; python-excel/xlrd, issues 149 and 285, and formatting.py
  code:
    - taizhang/kernel/tables/readers/old_workbooks.py
  tests:
    - test_an_old_workbook_that_is_only_protected_against_changes_is_read
    - test_an_old_workbook_that_uses_a_sector_twice_is_read
Workbooks that are written:
  assumption: >-
    know no time zone: a moment is written as the clock of the district shows it; a cell of text is never calculated,
    and with quotePrefix stays text when it is edited
  source: XlsxWriter, Working with Dates and Time; ECMA-376, part 1, 18.8.45
  code:
    - taizhang/core/files/workbooks.py
  tests:
    - test_my_workbook_tells_the_time_of_the_place
    - test_a_text_that_begins_like_a_formula_stays_text_and_shows_no_apostrophe
Rows of exports:
  assumption: >-
    XlsxWriter names its sheets xl/worksheets/sheet1.xml and so on; days count from 1899-12-31 and include a 29 February
    1900; openpyxl in read-only mode fills short rows only up to a sheet's `dimension`
  source: XlsxWriter, workbook.py, worksheet.py and utility.py; openpyxl, worksheet/_read_only.py
  code:
    - taizhang/kernel/file_formats/sheet_rows.py
    - taizhang/core/files/workbooks.py
  tests:
    - test_rows_get_the_cells_and_styles_that_single_cells_get
    - test_rows_continue_on_a_further_sheet_and_the_note_follows_them
Forms that are filled:
  assumption: >-
    openpyxl drops shapes and extensions when it saves a workbook, so the XML is edited in place; fullCalcOnLoad makes
    Excel calculate when it opens a file, while LibreOffice may trust the stored results; control characters are written
    as _x0007_
  source: openpyxl, reader/drawings.py and worksheet/_reader.py; XlsxWriter, workbook.py and xmlwriter.py
  code:
    - taizhang/modules/filling/files/workbooks/package.py
    - taizhang/modules/filling/files/workbooks/results.py
    - taizhang/modules/filling/files/workbooks/strings.py
  tests:
    - test_drawings_comments_headers_and_rich_text_are_preserved
    - test_texts_stay_texts_in_a_filled_form
    - test_libreoffice_calculates_the_same_totals_and_shows_untouched_cells_as_before
Formulas of filled forms:
  assumption: >-
    a reference across sheets means the same cell on each; SUBTOTAL skips other subtotals, and with 101 to 111 hidden
    rows; only an empty table has insertRow; cfvo and textlink hold formulas in attributes; a strict workbook is read as
    a transitional one once its namespaces and relations are renamed
  source: >-
    ECMA-376, sml.xsd and part 1, 21.3 on textlink; its text on insertRow and Microsoft's on SUBTOTAL, as libraries
    quote them; LibreOffice's recalculation
  code:
    - taizhang/modules/filling/files/workbooks/calculator.py
    - taizhang/modules/filling/files/workbooks/editing.py
    - taizhang/modules/filling/files/workbooks/moving.py
    - taizhang/modules/filling/files/workbooks/sheet_ranges.py
    - taizhang/modules/filling/files/workbooks/strict.py
  tests:
    - test_a_sum_across_sheets_follows_each_sheet
    - test_subtotals_skip_each_other_and_on_request_hidden_rows
    - test_thresholds_and_linked_shapes_follow_their_cells
    - test_a_strict_workbook_comes_back_as_an_ordinary_one
Old forms:
  assumption: >-
    xlrd keeps the records of a workbook that is opened on demand, and their positions in _sh_abs_posn; its decompiler
    drops parentheses; openpyxl keeps the default font in _fonts and the style of a cell in _style
  source: xlrd, book.py and formula.py; openpyxl, workbook/workbook.py and worksheet/copier.py; MS-XLS, 2.5.143
  code:
    - taizhang/modules/filling/files/workbooks/old/conversion.py
    - taizhang/modules/filling/files/workbooks/old/formulas.py
    - taizhang/modules/filling/files/workbooks/old/styles.py
  tests:
    - test_an_old_form_keeps_its_look_and_its_protection
    - test_old_formulas_are_converted_with_their_parentheses
    - test_an_old_form_from_libreoffice_keeps_its_formulas_lists_and_print_settings
Pictures:
  assumption: >-
    16 bits of grey become white above 255 when they are converted; without its profile the red of a phone is
    another
  source: python-pillow/Pillow, issue 1108
  code:
    - taizhang/domain/records/evidence/pictures.py
  tests:
    - test_a_scan_in_sixteen_bits_of_grey_shows_what_was_scanned
    - test_a_photo_of_a_phone_keeps_its_colours_though_not_its_profile
OFD files:
  assumption: are archives with one OFD.xml
  source: GB/T 33190-2016
  code:
    - taizhang/domain/records/evidence/formats.py
  tests:
    - test_what_may_be_kept
Text files:
  assumption: of Chinese programs are in GB 18030, which holds GB 2312
  source: Python, Modules/cjkcodecs/_codecs_cn.c; Qt, QGb18030Codec
  code:
    - taizhang/kernel/file_formats/files.py
  tests:
    - test_text_is_read_in_every_encoding_and_with_every_delimiter
Identity numbers:
  assumption: begin with a province, with 83 for residents from Taiwan, or with 9 and a province for foreign residents
  source: GB 11643; 国办发〔2018〕81号, article 3; 国家移民管理局, 新版外国人永久居留身份证机读信息规则
  code:
    - taizhang/kernel/identity.py
  tests:
    - test_a_residence_permit_of_someone_from_taiwan_has_a_number_and_83_is_no_division
    - test_a_foreign_permanent_resident_has_a_number_that_begins_with_nine_and_a_province
Credit codes:
  assumption: have 18 signs without I, O, S, V and Z; the code of the organisation (GB 11714) is part of them
  source: GB 32100-2015
  code:
    - taizhang/kernel/identity.py
  tests:
    - test_known_credit_codes_fit
Division codes:
  assumption: have two digits a level down to the county, three below it
  source: GB/T 2260-2007
  code:
    - taizhang/kernel/identity.py
  tests:
    - test_a_division_code_knows_its_level_and_what_is_above_it
Codes of people:
  assumption: sex by one digit, the 56 peoples by two in an order of their own, schooling by level
  source: GB/T 2261.1-2003; GB/T 3304-1991; GB/T 4658-2006
  code:
    - taizhang/domain/orgs/people/code_lists.py
  tests:
    - test_fifty_six_groups_have_their_codes
Holidays:
  assumption: the next year is published in November; the library of holidays follows later
  source: 国务院办公厅, yearly notice; for 2027 国办发明电〔2026〕10号
  code:
    - taizhang/domain/orgs/calendar.py
    - taizhang/domain/orgs/actions/calendar.py
  tests:
    - test_the_spring_festival_of_2027_is_known_before_the_library_knows_it
Surnames:
  assumption: are often read otherwise than their character; pypinyin does not know them
  source: mozillazg/python-pinyin, issue 297
  code:
    - taizhang/domain/orgs/spelling.py
  tests:
    - test_every_surname_is_found_by_its_own_sound
SM3 and SM4:
  assumption: GB/T 32905 and GB/T 32907; the OpenSSL of Fedora and its kin is built without SM4
  source: >-
    Fedora, openssl.spec: no-sm2 no-sm4; GB/T 32905-2016
  code:
    - taizhang/config/doctor/machine.py
    - taizhang/domain/orgs/field_cipher.py
  tests:
    - test_a_library_without_the_ciphers_of_protected_values
allauth:
  assumption: checks every password through the adapter's authenticate; its own count would go by host and port
  source: allauth, Rate Limits
  code:
    - taizhang/config/signin.py
  tests:
    - test_another_port_begins_no_new_count
    - test_a_new_password_ends_the_lock
allauth's unfinished sign-ins:
  assumption: end when the password changes, since 65.23.2
  source: allauth, user_auth_hash in account/internal/stagekit.py
  code:
    - taizhang/config/signin.py
  tests:
    - test_a_sign_in_that_began_before_a_change_of_password_cannot_be_finished
allauth's rate limits:
  assumption: lock a counter with cache.add, which is not atomic in Django's file cache
  source: allauth, cache_lock in core/internal/ratelimit.py; Django, FileBasedCache.add
  code:
    - taizhang/config/requests/counter_cache.py
  tests:
    - test_only_one_machine_gets_the_lock_of_a_sign_in_limit
allauth's socialaccount:
  assumption: >-
    binds a state to the session and accepts it once, finds accounts by provider and identifier, and then runs the
    second factor; requests and PyJWT are imported with the first provider
  source: allauth, Third-Party Accounts, and its source
  code:
    - taizhang/web/access/outside/adapter.py
    - taizhang/web/access/outside/providers/base.py
  tests:
    - test_whatever_goes_wrong_ends_at_the_password_and_logs_no_secret
    - test_a_second_factor_a_closed_account_and_a_lock_hold_on_this_way_too
    - test_a_server_loads_the_libraries_only_when_somebody_uses_a_service
Signing in with WeCom:
  assumption: >-
    answers errors with HTTP 200; gives members a userid, whose case does not matter, others an openid or
    CorpId/userid; 40014 and 42001 mean a stale token. Not tried against the service
  source: WeCom, 企业微信Web登录, 网页授权登录, 获取访问用户身份, 获取access_token
  code:
    - taizhang/web/access/outside/providers/wecom.py
  tests:
    - test_wecom_needs_no_scan_in_its_app_and_its_token_is_kept_until_it_expires
Signing in with a private WeCom:
  assumption: >-
    a server that a government runs (政务微信) has /cgi-bin, /wwopen/sso/qrConnect and /connect/oauth2/authorize on its own
    host; identifies users at user/getuserinfo, as UserId or OpenId; its app sends wxworklocal, and may send wxwork too.
    Not tried against such a server, and its own manual was not found
  source: >-
    binarywang/WxJava, pull request 1065; w7corp/easywechat, issue 2205; the addresses in public source code that calls
    such servers
  code:
    - taizhang/web/access/outside/providers/wecom.py
  tests:
    - test_a_wecom_that_a_government_runs_is_asked_instead_of_the_public_one
    - test_the_app_of_a_private_wecom_is_not_taken_for_the_public_one
WeCom's domain file:
  assumption: >-
    WW_verify_CODE.txt lies at the root of the site, holds CODE and nothing else, and may be fetched over plain HTTP. Not
    tried against the service
  source: public nginx configurations that answer this request; WeCom's own description of the content was not found
  code:
    - taizhang/config/outside_services.py
    - taizhang/web/access/outside/views.py
  tests:
    - test_wecom_finds_its_domain_file_also_over_http_and_before_the_app_is_configured
Signing in with DingTalk:
  assumption: >-
    returns authCode; with the scope corpid the token names a company of which the user is a member. Not tried against
    the service
  source: DingTalk, 获取登录用户的访问凭证, 获取用户token, 获取用户通讯录个人信息
  code:
    - taizhang/web/access/outside/providers/dingtalk.py
  tests:
    - test_the_password_is_needed_once_and_nothing_but_a_digest_is_kept
Signing in with Feishu:
  assumption: >-
    takes JSON and PKCE; union_id and tenant_key need no scope. The token endpoint v2 is deprecated but works; v3 takes
    the same request, but is reported to refuse valid PKCE with 20049. Not tried against the service
  source: >-
    Feishu, 获取授权码, 获取 user_access_token, 获取用户信息, Get user_access_token (v2); larksuite/oapi-sdk-go, issue 230
  code:
    - taizhang/web/access/outside/providers/feishu.py
  tests:
    - test_the_password_is_needed_once_and_nothing_but_a_digest_is_kept
    - test_feishu_redeems_codes_at_its_newer_endpoint_only_on_request
Sessions of WeCom, DingTalk and Feishu:
  assumption: >-
    they outlast a sign-out here; no parameter that forces a new authentication was found, and no answer says when the
    user was authenticated. DingTalk's prompt=consent shows only a page to confirm
  source: the parameters of the sign-in pages in Feishu, 获取授权码, and in reprints of DingTalk's and WeCom's manuals
  code:
    - taizhang/web/templates/account/login.html
  tests:
    - test_the_sign_in_page_says_that_the_services_need_a_sign_out_of_their_own
OpenID Connect:
  assumption: the provider has a discovery document, repeats the nonce, and signs ID tokens with a published key
  source: OpenID Connect Core 1.0, 3.1.3.7; Discovery 1.0, 4.3; RFC 7636
  code:
    - taizhang/web/access/outside/providers/oidc.py
  tests:
    - test_an_id_token_must_be_signed_by_the_provider_for_this_client_and_this_request
    - test_a_user_links_with_the_password_once_and_then_signs_in_without_it
Sessions of an OpenID Connect provider:
  assumption: >-
    prompt=login and max_age=0 make it ask again, but can be lost on the way; max_age obliges it to send auth_time, which
    is on the same clock as iat; some providers fail on max_age=0
  source: >-
    OpenID Connect Core 1.0, 2 and 3.1.2.1; Auth0, Force Reauthentication in OIDC; GluuFederation/oxAuth, issue 1714
  code:
    - taizhang/web/access/outside/providers/oidc.py
  tests:
    - test_the_provider_asks_the_next_person_at_the_computer_who_they_are
    - test_a_provider_that_does_not_ask_again_signs_nobody_in
    - test_a_provider_that_does_not_say_when_it_asked_needs_the_consent_of_the_operator
Clients of an OpenID Connect provider:
  assumption: >-
    each has one registered method, by default Basic with form-encoded ID and secret; discovery lists the methods of all
    clients; a provider refuses a client before it spends the code
  source: OpenID Connect Core 1.0, 3.1.3.2 and 9; RFC 6749, 2.3.1 and 5.2
  code:
    - taizhang/web/access/outside/providers/oidc.py
  tests:
    - test_the_secret_is_sent_in_the_way_that_is_registered_for_the_client
    - test_a_client_that_is_registered_for_basic_sends_its_credentials_form_encoded_in_the_header
    - test_a_client_that_is_registered_for_post_sends_its_credentials_in_the_body
procrastinate and a wrong clock:
  assumption: >-
    a worker middleware surrounds every job, and JobAborted ends one without a retry; a waiting job with a future
    scheduled_at blocks later jobs with its lock; a worker counts as stalled by its last heartbeat
  source: procrastinate 3.10, worker.py, sql/schema.sql and sql/queries.sql
  code:
    - taizhang/config/clock/job_queue.py
  tests:
    - test_jobs_that_were_queued_before_a_jump_do_not_run_either
    - test_what_a_wrong_clock_left_in_the_queue_neither_blocks_the_jobs_nor_counts_as_done
gunicorn:
  assumption: opens a socket in the home of its account by which it can be ended; takes lines of up to 8,190 bytes
  source: gunicorn, Control Interface; Settings, limit_request_line
  code:
    - taizhang/config/serving/server.py
  tests:
    - test_no_socket_is_open_by_which_the_server_of_another_district_could_be_ended
gunicorn's threaded worker:
  assumption: >-
    submits each request to the pool of get_thread_pool as it arrives; when told to stop, it calls
    set_accept_enabled(False), answers its connections, and closes its listening sockets only after that
  source: gunicorn 27.0, workers/gthread.py
  code:
    - taizhang/config/serving/web_worker.py
  tests:
    - test_the_metrics_outlive_the_workers_and_a_stopping_server_answers_what_it_has_accepted
prometheus_client:
  assumption: >-
    if PROMETHEUS_MULTIPROC_DIR is set when it is imported, each process writes to files named after its id, also after
    a fork, and MultiProcessCollector adds up the files of living and ended processes
  source: prometheus_client 0.27, values.py and multiprocess.py
  code:
    - taizhang/config/requests/metrics.py
    - taizhang/config/requests/metrics_folder.py
  tests:
    - test_the_metrics_outlive_the_workers_and_a_stopping_server_answers_what_it_has_accepted
Linux TCP_INFO:
  assumption: has the milliseconds since the last received data at byte 52, and counts them before a connection is accepted
  source: Linux, include/uapi/linux/tcp.h, struct tcp_info
  code:
    - taizhang/config/requests/waiting.py
  tests:
    - test_the_wait_before_a_connection_is_accepted_counts
Linux cgroups:
  assumption: >-
    are mounted under /sys/fs/cgroup; version 2 has the quota and the period in cpu.max and writes "max" for no limit;
    version 1 has a folder for each controller, a file for each of the two, and -1 for no quota
  source: Linux, Documentation/admin-guide/cgroup-v2.rst and Documentation/scheduler/sched-bwc.rst
  code:
    - taizhang/config/machine.py
  tests:
    - test_the_tightest_limit_of_affinity_and_cgroups_counts
psycopg's loaders:
  assumption: >-
    Django leaves a connection's loader of timestamps in place if its attribute timezone is that of the connection
  source: create_cursor in django/db/backends/postgresql/base.py
  code:
    - taizhang/core/database/timestamps.py
  tests:
    - test_instances_equal_those_of_the_queryset_for_generated_scopes
psycopg_pool:
  assumption: finds broken connections one by one with growing pauses, and all at once when it is asked to check them
  source: psycopg, Connection pools, Connection quality
  code:
    - taizhang/config/postgres/outages.py
  tests:
    - test_a_pool_is_renewed_without_a_request_finding_its_broken_connections
procrastinate:
  assumption: >-
    ends its worker when the connection breaks, queues a job once for each time, runs jobs that share a lock in
    their order, and keeps jobs that ended until they are deleted
  source: procrastinate, Delete finished jobs; its worker
  code:
    - taizhang/config/scheduler.py
    - taizhang/config/jobs.py
  tests:
    - test_it_connects_again_when_its_connections_break
    - test_two_workers_do_nothing_twice_and_keep_the_order
    - test_jobs_that_ended_two_weeks_ago_are_cleared_however_they_ended
libpq:
  assumption: >-
    reads each part of an address from a variable of the environment too; without sslmode it checks no certificate
  source: PostgreSQL, Environment Variables; Database Connection Control Functions
  code:
    - taizhang/config/postgres/dumps.py
  tests:
    - test_a_backup_checks_the_server_as_the_site_does
pg_dump:
  assumption: >-
    refuses a newer server; its plain output names every object with its schema under a heading, ends rows with a line
    “\.”, and loads into version 14 but for unknown settings and “\restrict”; it reads one snapshot, and with --compress
    writes gzip to its standard output
  source: PostgreSQL, pg_dump (Notes, --compress); COPY, File Formats; release notes of 17.6
  code:
    - taizhang/config/postgres/dumps.py
    - taizhang/config/postgres/binaries.py
    - taizhang/config/backups/making.py
  tests:
    - test_a_backup_goes_from_the_oldest_server_to_the_newest_and_back
    - test_a_backup_shows_one_moment_while_the_site_is_used
    - test_client_tools_are_those_of_the_server_or_the_next_newer
PostgreSQL's data folder:
  assumption: only the major version in PG_VERSION opens it; a release of Debian has one major version
  source: PostgreSQL, Upgrading a PostgreSQL Cluster; Debian, postgresql-common, README.Debian
  code:
    - taizhang/config/postgres/takeover.py
    - taizhang/config/postgres/binaries.py
  tests:
    - test_a_data_folder_is_taken_over_in_both_directions
    - test_missing_binaries_are_named_with_a_command_of_this_machine
PostgreSQL's locales:
  assumption: >-
    a new database has the locale of its template; another version of the system's library may sort otherwise, and
    indexes are then wrong; datcollversion is the version with which they were built
  source: PostgreSQL, CREATE DATABASE; ALTER COLLATION, Notes; PostgreSQL wiki, Locale data changes
  code:
    - taizhang/config/doctor/database.py
  tests:
    - test_a_locale_that_changes_with_the_system
openssl enc:
  assumption: >-
    with -pbkdf2 it writes “Salted__” and 8 bytes of salt, and derives key and vector from the first line of the file
    by 10,000 rounds with SHA-256
  source: OpenSSL, openssl-enc(1); openssl-passphrase-options(1)
  code:
    - taizhang/config/backups/sources.py
  tests:
    - test_a_backup_of_the_earlier_shell_lines_opens_on_the_oldest_server
CPython:
  assumption: >-
    frames lie in chunks of 16 kB, each freed when it is empty; a larger frame gets a chunk of the next power of two,
    whose rest later frames use
  source: CPython 3.11, Python/pystate.c, push_chunk and _PyThreadState_PopFrame
  code:
    - taizhang/kernel/system/stack.py
  tests:
    - test_stack.py
Word files from outside:
  assumption: >-
    every paragraph of a list is counted, even an empty one; lists of one definition share a count until startOverride
    restarts it; lvlOverride may replace a level; a style inherits its list; w:sym and symbol fonts store a code of the
    font, often plus F000. LibreOffice shows the same numbers, except that it ignores lvlRestart
  source: ECMA-376 part 1, 17.3.3.30, 17.7.4.3 and 17.9; [MS-OI29500], lvlRestart; the tables of dingbat-to-unicode
  code:
    - taizhang/kernel/word/numbering.py
    - taizhang/kernel/word/styles.py
    - taizhang/kernel/word/symbols.py
  tests:
    - test_paragraphs_are_numbered_as_word_shows_them
    - test_ticks_and_crosses_of_symbol_fonts_are_answers
Word forms:
  assumption: >-
    the text of a paragraph is that of its w:t elements, in any number of runs; a line break is a w:br beside them, and
    outer spaces need xml:space; headers and footers are parts named header*.xml and footer*.xml
  source: python-docx, docx/oxml/text/run.py and docx/parts/hdrftr.py
  code:
    - taizhang/kernel/word/placeholders.py
  tests:
    - test_a_placeholder_is_filled_wherever_word_splits_it
    - test_tables_headers_and_text_boxes_are_filled_and_other_parts_stay
GIFT:
  assumption: >-
    a text may begin with its format in square brackets, and is in Moodle's own otherwise; answers and feedback have the
    format of their question unless they name another; a backslash escapes only itself, n and the signs of the syntax
  source: Moodle, question/format/gift/format.php
  code:
    - taizhang/modules/exams/questions/gift.py
  tests:
    - test_a_question_is_read_without_its_markup
    - test_options_and_feedback_have_the_format_of_their_question_unless_they_name_another
Jinja's runtime:
  assumption: >-
    a compiled template calls everything through Context.call, and adds _loop_vars and _block_vars; a macro takes the
    evaluation context first, and a function that wants a context has jinja_pass_arg; _output_child_pre opens the call
    that escapes a value, whose result is only joined; escaping changes five characters
  source: Jinja 3.1, jinja2/runtime.py and jinja2/compiler.py; MarkupSafe, markupsafe/__init__.py
  code:
    - taizhang/web/ui/templating/template_runtime.py
  tests:
    - test_a_template_is_rendered_and_escaped_as_by_jinja
Hashed names of static files:
  assumption: >-
    WhiteNoise's compressing storage leaves the hashing to Django's, which replaces the addresses that its attribute
    `patterns` finds in any kind of file
  source: WhiteNoise, whitenoise/storage.py; Django, HashedFilesMixin in django/contrib/staticfiles/storage.py
  code:
    - taizhang/web/ui/assets.py
  tests:
    - test_the_collected_list_of_modules_names_their_hashed_files
Double organisational life:
  assumption: >-
    a leading cadre takes part in the life of their own branch or Party group like any member, and also in the
    self-review meetings of their committee; neither text sets a number of gatherings, or makes this a gathering or
    a duty of the branch
  source: >-
    中国共产党章程, art. 8, as quoted at http://ahjjxx.com/item/2022/0907/36528.html; 中国共产党支部工作条例（试行）, as explained at
    https://www.ndrc.gov.cn/fggz/gbzj/xxyd/202201/t20220124_1312843.html
  code:
    - taizhang/domain/records/rolls/cadres.py
  tests:
    - test_the_table_follows_rolls_posts_transfers_and_withdrawals
    - test_a_branch_gets_no_duty_and_no_choice_for_it_and_a_roll_of_this_kind_has_the_cadre
The Organic Law of the Villagers' Committees:
  assumption: >-
    an assembly needs more than half of the adults or two thirds of the households, the representatives need two
    thirds of their members, and both decide by more than half of those present; since 1 January 2026, decisions and
    their results are posted for at least 15 days, which Taizhang counts with the first and the last day
  source: >-
    村民委员会组织法 as amended on 28 October 2025, articles 26, 28, 30, 31 and 35; as amended in 2018, articles 22, 26
    and 30; copies in the repository LawRefBook/Laws
  code:
    - taizhang/packs/registers/village-matters.yaml
    - taizhang/packs/registers/revised/village-matters-2026.yaml
  tests:
    - test_from_2026_an_assembly_decides_by_its_own_quorum_and_both_notices_last_15_days
The meetings of an urban community:
  assumption: >-
    an assembly needs more than half of the adults or of the households; the representatives need more than half of
    their number, and two thirds since 1 January 2026; all decide by more than half of those present; since that day,
    decisions and their results are posted for at least 15 days
  source: >-
    城市居民委员会组织法 as revised on 28 October 2025, articles 27, 29, 30 and 34; as amended in 2018, article 9; copies
    in the repository LawRefBook/Laws
  code:
    - taizhang/packs/registers/community-matters.yaml
    - taizhang/packs/registers/revised/community-matters-2026.yaml
  tests:
    - test_a_community_decides_by_the_law_of_the_residents
The vote of a branch on a village's matters:
  assumption: half of the voting members must come, and more than half of all voting members must agree
  source: 中国共产党支部工作条例（试行）, article 11; a copy in the repository WindowFlurry/zhihui-dangjian
  code:
    - taizhang/packs/registers/village-matters.yaml
  tests:
    - test_the_record_has_the_days_and_votes_of_all_six_steps
The rules on recruiting members:
  assumption: >-
    they order only the steps that `follows` names; a general branch or a committee below a township considers an
    admission; opinions are heard and the committee reviews a request for full membership; the discussion of a
    transferred probationer can be deferred by six months; the month between pre-approval and the meeting came in 2026;
    articles 19 to 37 of 2014 are those of 2026 plus one, which is partly inferred
  source: >-
    中国共产党发展党员工作细则 of 11 May 2026, articles 7 to 36; a copy in the repository WindowFlurry/zhihui-dangjian
  code:
    - taizhang/packs/registers/joining-the-party.yaml
    - taizhang/packs/registers/revised/joining-the-party-2026.yaml
  tests:
    - test_an_order_that_is_only_customary_is_questioned_and_the_overtaken_step_stays_owed
    - test_an_applicant_becomes_a_probationer_and_after_an_extension_and_a_move_a_full_member
Who transfers a member:
  assumption: committees that may approve admissions transfer and receive members; no validity of a letter is prescribed
  source: 中国共产党党员教育管理工作条例, article 25; a copy in the repository WindowFlurry/zhihui-dangjian
  code:
    - taizhang/domain/registers/steps/closures.py
  tests:
    - test_between_two_committees_the_receiving_one_confirms_unless_the_district_leaves_it_to_the_branch
