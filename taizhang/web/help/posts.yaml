# The first look around of each post: what to look at, in which order. `at` points at the page where the post begins;
# of several places the first that is on the screen is shown. `first` and `second` are the topics of the two pages of its
# printed guide. Read by taizhang/web/help/topics.py.
- code: secretary
  first: [record]
  second: [returned, light, points, not-applicable, drafts, burden]
  steps:
    - at: .tz-verdict
      text: {zh: "此处显示还有几件事要办。底色即灯色，不计入考核；上级比本支部晚一天看到。", en: "This says how many things are left to do, in the colour of your light. You see the light a day before the office above does, and it does not count in any assessment."}
    - at: "#waiting, .tz-verdict"
      text: {zh: "已逾期、办理中和两周内到期的事项列在下方，点击右侧按钮即可办理。", en: "What is overdue, has been begun or is due within two weeks is listed below it. Each thing has one button."}
    - at: "a[href^='/records/new/']"
      text: {zh: "活动结束后点击“{Record a gathering}”。每次活动只需登记一次，可同时完成多项任务。", en: "After a gathering, press “{Record a gathering}”. Record it only once, even if it completes several duties."}
    - at: .tz-drawers
      text: {zh: "等待上级审核的事项、稍后办理的事项和消息，点击即可展开。积分和考核在台账中查看。", en: "These rows open to what the office above has yet to review, to later work and to messages. Points and the score are in the ledger."}
    - at: .tz-bell
      text: {zh: "此处显示待办事项的数量，在任何页面均可打开。", en: "This number counts your things to do. You can open them from every page."}
    - at: .tz-top-help
      text: {zh: "如有疑问，可点击问号查看当前页面的帮助。", en: "If something is unclear, press the question mark. On every page, it opens the help for that page."}
- code: recorder
  first: [record, roll]
  second: [vote, drafts, returned, evidence, burden, sign-in]
  steps:
    - at: .tz-verdict
      text: {zh: "此处显示支部还有几件事要办。记录员协助书记登记已开展的活动。", en: "This says how many things your branch has left to do. You record the gatherings that have taken place, on behalf of the secretary."}
    - at: "a[href^='/records/new/']"
      text: {zh: "点击“{Record a gathering}”。名单默认全部到会，只需标记缺席人员。", en: "Press “{Record a gathering}”. Everyone is marked as present, so you select only those who did not come."}
    - at: "#waiting, .tz-verdict"
      text: {zh: "草稿和被退回的记录也在此处，更换电脑后可继续填写。", en: "Your drafts and returned records are here too. You can continue them on another computer."}
    - at: .tz-top-help
      text: {zh: "如有疑问，可点击问号查看帮助。", en: "If something is unclear, press the question mark."}
- code: office
  first: [review]
  second: [helping, people, organizations, imports, ledger]
  steps:
    - at: "a[href='/inbox/']"
      text: {zh: "[/inbox/]列出您现在就能办的事，办完一件自动打开下一件。", en: "[/inbox/] lists what you can finish now. Finishing one matter opens the next."}
    - at: "#concerns"
      text: {zh: "“{What needs attention}”列出突出问题和需重点指导的党组织，不作排名；点击一行可查看名单或联系电话。", en: "“{What needs attention}” lists the main problems and the organisations that need help. It is not a ranking. Select a row to see its list, or whom to ring."}
    - at: .tz-units
      text: {zh: "此处按名称列出各党组织的进度，点击柱形可查看未登记的任务。", en: "This shows the progress of each organisation, in order of name. Select a bar to see its duties without a record."}
    - at: .tz-search
      text: {zh: "搜索框可查找党员和党组织，也可直接提问，如“哪些支部是红灯”。", en: "The search box finds people and organisations, and answers questions such as “Which branches have a red light?”"}
    - at: .tz-top-help
      text: {zh: "点击问号可查看当前页面的帮助。", en: "The question mark on every page opens the help for that page."}
- code: district_office
  first: [packs]
  second: [issuing, review, helping, organizations, ledger]
  steps:
    - at: .tz-keys
      text: {zh: "此处为本月进展，点击数字可查看相应的任务和记录。", en: "These numbers say how far the month has come. Select a number to see the duties and records behind it."}
    - at: .tz-keys > :last-child
      text: {zh: "此处为红黄绿灯的党组织数量。灯色用于确定指导重点，不计入考核。", en: "This shows how many organisations are red, yellow and green. The colours show who needs help. They do not count in any assessment."}
    - at: "#concerns"
      text: {zh: "某项制度普遍滞后时，建议先研究制度要求和工作量是否合理。", en: "If most organisations are behind on the same requirement, the cause is probably the rule or the workload. Consider changing the rule first."}
    - at: "a[href='/duties/issuances/']"
      text: {zh: "任务于每日夜间自动下达，也可通过“{Issue duties}”提前下达。", en: "Duties are issued automatically every night. Use “{Issue duties}” to issue them in advance."}
    - at: ".tz-shortcuts a[href='/settings/?view=packs'], .tz-me"
      text: {zh: "[/settings/?view=packs]列出各项制度的条款、来源和示例；修订前可预览影响范围。", en: "The rules are in [/settings/?view=packs]. Each requirement has its clause, its source and an example. Before you change a version, check who it will affect."}
    - at: .tz-top-help
      text: {zh: "点击问号可查看当前页面的帮助。", en: "The question mark on every page opens the help for that page."}
- code: leader
  first: [leaders, duties]
  second: [ledger, light, points, search]
  steps:
    - at: .tz-programme .tz-ceremony-head
      text: {zh: "总览汇总全年党建工作情况，点击数字可查看明细。如有报告待您签发，将显示在总览上方。", en: "The overview sums up the year's work. Select any number to see its rows. A report that waits for your signature stands above it."}
    - at: "#month"
      text: {zh: "“{This month's progress}”按制度、街道列出未登记的任务；各单位按名称排列，不作排名。", en: "“{This month's progress}” shows the missing records by requirement and by street. They are listed by name and are not ranked."}
    - at: ".tz-nav a[href='/ledger/'], .tz-tabbar a[href='/ledger/']"
      text: {zh: "[/ledger/]汇总全部记录，筛选后可导出、打印或分享。", en: "[/ledger/] is one table of all records. Choose your conditions, then export it, print it or send it to a colleague."}
    - at: .tz-top-help
      text: {zh: "您的账号可查看数据、签发报告，不能修改记录。如有疑问，可点击问号查看帮助。", en: "You can view data and sign reports, but not change records. If something is unclear, press the question mark."}
- code: member
  first: [mine, points]
  second: [burden, sign-in, languages]
  steps:
    - at: .tz-next, .tz-mine .tz-head
      text: {zh: "页面顶部显示下一次活动的日期。", en: "The day of the next gathering is shown at the top."}
    - at: .tz-mine-lines
      text: {zh: "点击各项可查看明细，带红色提示的事项需您办理。无需打卡，不统计在线时长。", en: "Open a line to see where it comes from. Only a line with red words asks something of you. You do not have to check in, and your time online is not counted."}
    - at: .tz-mine-rights
      text: {zh: "您可以申请更正或导出系统保存的本人信息。", en: "You can ask for your data to be corrected, and take a copy."}
    - at: .tz-top-help
      text: {zh: "信息有误请联系支部书记修改。如有疑问，可点击问号查看帮助。", en: "If something is wrong, ask your branch secretary to correct it. If something is unclear, press the question mark."}
- code: system_admin
  first: [accounts]
  second: [upkeep, three, sign-in]
  steps:
    - at: ".tz-card a[href='/accounts-admin/'], .tz-card"
      text: {zh: "在[/accounts-admin/]开通账号、重设密码或停用账号，每人限一个账号。", en: "In [/accounts-admin/], you open accounts, reset passwords and close accounts. Each person has one account."}
    - at: .tz-two-thirds
      text: {zh: "此处列出本岗位的权限。本岗位无法查看业务数据。", en: "This shows what your post can do. You cannot see business data, and you do not need to."}
    - at: .tz-me
      text: {zh: "请先为本人账号开启身份验证器。", en: "First turn on one-time codes for your own account."}
    - at: .tz-top-help
      text: {zh: "点击问号可查看系统自检和备份的说明。", en: "The question mark opens the help on system checks and backups."}
- code: security_admin
  first: [grants]
  second: [reach, three, sign-in]
  steps:
    - at: ".tz-card a[href='/grants/'], .tz-card"
      text: {zh: "[/grants/]列出每项授权的人员、角色、党组织和起止日期。", en: "[/grants/] shows who has which role, for which organisation, and from which day to which day."}
    - at: .tz-two-thirds
      text: {zh: "此处列出本岗位的权限。不能为本人授权。", en: "This shows what your post can do. You cannot grant roles to yourself."}
    - at: .tz-me
      text: {zh: "请先为本人账号开启身份验证器。", en: "First turn on one-time codes for your own account."}
- code: audit_admin
  first: [audit]
  second: [three, sign-in]
  steps:
    - at: ".tz-card a[href='/audit/'], .tz-card"
      text: {zh: "[/audit/]记载各项操作，可按人员、时间和事项查询。", en: "[/audit/] shows who did what, to what and when. You can search by person, time or action."}
    - at: .tz-two-thirds
      text: {zh: "此处列出本岗位的权限。审计日志可查看、校验，不能修改或删除。", en: "This shows what your post can do. You can read and verify the audit trail, but you cannot change or delete it."}
    - at: .tz-me
      text: {zh: "请先为本人账号开启身份验证器。", en: "First turn on one-time codes for your own account."}
