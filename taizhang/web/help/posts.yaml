# The first look around of each post: what to look at, in which order. `at` points at the page where the post begins;
# of several places the first that is on the screen is shown. `first` and `second` are the topics of the two pages of its
# printed guide. Read by taizhang/web/help/topics.py.
- code: secretary
  first: [record]
  second: [returned, light, points, not-applicable, drafts, burden]
  steps:
    - at: .tz-own-light
      text: {zh: "先看灯。它说本月还有几项没办；支部自己先看到，上级晚一天，不计入考核。", en: "Look at the light first. It shows how many duties are left this month. You see it a day before the office above you does, and it does not count in any assessment."}
    - at: "#waiting"
      text: {zh: "“{Things to do}”按日期排，今天的在最前：任务、活动安排、整改、退回的记录都在这里。", en: "“{Things to do}” is in order of day, today first. It has your duties, planned gatherings, findings and returned records."}
    - at: "a[href^='/records/new/']"
      text: {zh: "活动办完，点“{Record a gathering}”。一次活动记一次，几项任务一起完成，九十秒够了。", en: "After a gathering, press “{Record a gathering}”. Record it only once, even if it completes several duties. Ninety seconds is enough."}
    - at: .tz-figure
      text: {zh: "积分从审核通过的记录里来，每一分都能点开，不用也不能手工填。", en: "Points come from approved records. Select any point to see where it came from. You do not need to enter points by hand, and nobody can."}
    - at: .tz-bell
      text: {zh: "这个数字是还有几件事要办，在哪一页都能点开。", en: "This number counts your things to do. You can open them from every page."}
    - at: .tz-top-help
      text: {zh: "不明白就点问号：每个页面的问号都通到那一页的说明。", en: "If something is unclear, press the question mark. On every page, it opens the help for that page."}
- code: recorder
  first: [record, roll]
  second: [vote, drafts, returned, evidence, burden, sign-in]
  steps:
    - at: "#waiting"
      text: {zh: "这里是支部“{Things to do}”。您替书记把办过的活动记下来。", en: "This is your branch's “{Things to do}” list. You record the gatherings that have taken place, on behalf of the secretary."}
    - at: "a[href^='/records/new/']"
      text: {zh: "点“{Record a gathering}”：默认全到，只点没来的人。", en: "Press “{Record a gathering}”. Everyone is marked as present, so you select only those who did not come."}
    - at: "#waiting"
      text: {zh: "草稿和退回的记录也在这里，换一台电脑也能接着填。", en: "Your drafts and returned records are here too. You can continue them on another computer."}
    - at: .tz-top-help
      text: {zh: "不明白就点问号。", en: "If something is unclear, press the question mark."}
- code: office
  first: [review]
  second: [helping, people, organizations, imports, ledger]
  steps:
    - at: "a[href='/reviews/']"
      text: {zh: "“{To review}”是下级交来的记录。一条最多点三下；多的可以勾选成批审，审后还能撤销。", en: "“{To review}” lists the records that organisations below you have submitted. Each one takes three clicks at most. If there are many, tick them and review them together. You can undo this afterwards."}
    - at: .tz-needy, .tz-lights
      text: {zh: "“{Organisations that need help}”按未完成多少列出该帮的组织，不是排名；全绿就没有名单。", en: "“{Organisations that need help}” lists organisations by how much they have not completed. It is not a ranking. If every organisation is green, there is no list."}
    - at: .tz-gaps
      text: {zh: "各组织按名称列出还没有登记的任务，每个数字都能点开。", en: "This shows the duties without a record for each organisation, in order of name. Select any number to see them."}
    - at: .tz-search
      text: {zh: "搜索框能找人找组织，也能直接问：哪些支部是红灯。", en: "The search box finds people and organisations, and answers questions such as “Which branches have a red light?”"}
    - at: .tz-top-help
      text: {zh: "每个页面的问号都通到那一页的说明。", en: "The question mark on every page opens the help for that page."}
- code: district_office
  first: [packs]
  second: [issuing, review, helping, organizations]
  steps:
    - at: .tz-standing
      text: {zh: "这句话说本月办到哪一步了；点开数字就是背后的任务和记录。", en: "This sentence says how far the month has come. Select a number to see the duties and records behind it."}
    - at: .tz-lights
      text: {zh: "红黄绿各有多少组织。颜色用来找谁需要帮，不计入考核。", en: "This shows how many organisations are red, yellow and green. The colours show who needs help. They do not count in any assessment."}
    - at: .tz-gaps
      text: {zh: "哪项制度普遍落后，多半是制度或工作量的问题，值得先改制度。", en: "If most organisations are behind on the same institution, the cause is probably the rule or the workload. Consider changing the rule first."}
    - at: "a[href='/duties/issuances/']"
      text: {zh: "任务每天夜里自动下达；“{Issue duties}”用来提前看。", en: "Duties are issued automatically every night. Use “{Issue duties}” to look at them in advance."}
    - at: ".tz-nav a[href='/packs/'], .tz-menu-phone a[href='/packs/'], .tz-me"
      text: {zh: "标准在[/packs/]里：每项制度的条款、来源、例子，改一版要先看会影响谁。", en: "The rules are in [/packs/]. Each institution has its clause, its source and an example. Before you change a version, check who it will affect."}
    - at: .tz-top-help
      text: {zh: "每个页面的问号都通到那一页的说明。", en: "The question mark on every page opens the help for that page."}
- code: leader
  first: [leaders, duties]
  second: [ledger, light, points, search]
  steps:
    - at: .tz-standing
      text: {zh: "本月全局的数字；每个都能点到支部和会议记录。", en: "These are the overall numbers of the month. Select any number to go down to a branch and its meeting records."}
    - at: .tz-gaps
      text: {zh: "按制度、按街道看，按名称排列，不排名次。", en: "See the results by institution and by street. They are listed by name and are not ranked."}
    - at: ".tz-nav a[href='/ledger/'], .tz-tabbar a[href='/ledger/']"
      text: {zh: "[/ledger/]是一张总表，选好条件可以导出、打印、发给同事。", en: "[/ledger/] is one table of all records. Choose your conditions, then export it, print it or send it to a colleague."}
    - at: .tz-top-help
      text: {zh: "您只看不改；不明白就点问号。", en: "You can view data but not change it. If something is unclear, press the question mark."}
- code: member
  first: [mine, points]
  second: [burden, sign-in, languages]
  steps:
    - at: .tz-next, .tz-mine .tz-head
      text: {zh: "下一次活动是哪一天，在最上面。", en: "The day of the next gathering is shown at the top."}
    - at: .tz-mine-lines
      text: {zh: "每一项都能点开看来历；有红色按钮的才需要您办。不用打卡，也没有在线时间。", en: "Open a line to see where it comes from. Only a red button asks something of you. You do not have to check in, and your time online is not counted."}
    - at: .tz-mine-rights
      text: {zh: "系统记着您的信息，可以要求改正，也可以带走一份。", en: "You can ask for your data to be corrected, and take a copy."}
    - at: .tz-top-help
      text: {zh: "记错了找支部书记更正；不明白就点问号。", en: "If something is wrong, ask your branch secretary to correct it. If something is unclear, press the question mark."}
- code: system_admin
  first: [accounts]
  second: [upkeep, three, sign-in]
  steps:
    - at: ".tz-card a[href='/accounts-admin/'], .tz-card"
      text: {zh: "[/accounts-admin/]：开账号、重设密码、停用账号。一个人一个账号。", en: "In [/accounts-admin/], you open accounts, reset passwords and close accounts. Each person has one account."}
    - at: .tz-two-thirds
      text: {zh: "这个岗位能做什么写在这里；业务数据您看不到，也不需要看。", en: "This shows what your post can do. You cannot see business data, and you do not need to."}
    - at: .tz-me
      text: {zh: "先给自己的账号开动态验证码。", en: "First turn on one-time codes for your own account."}
    - at: .tz-top-help
      text: {zh: "问号里有系统自检和备份的说明。", en: "The question mark opens the help on system checks and backups."}
- code: security_admin
  first: [grants]
  second: [reach, three, sign-in]
  steps:
    - at: ".tz-card a[href='/grants/'], .tz-card"
      text: {zh: "[/grants/]：谁、什么岗位、对哪个组织、从哪天到哪天。", en: "[/grants/] shows who has which role, for which organisation, and from which day to which day."}
    - at: .tz-two-thirds
      text: {zh: "这个岗位能做什么写在这里；不能给自己授权。", en: "This shows what your post can do. You cannot grant roles to yourself."}
    - at: .tz-me
      text: {zh: "先给自己的账号开动态验证码。", en: "First turn on one-time codes for your own account."}
- code: audit_admin
  first: [audit]
  second: [three, sign-in]
  steps:
    - at: ".tz-card a[href='/audit/'], .tz-card"
      text: {zh: "[/audit/]：谁在什么时候对什么做了什么，按人、时间、事项查。", en: "[/audit/] shows who did what, to what and when. You can search by person, time or action."}
    - at: .tz-two-thirds
      text: {zh: "这个岗位能做什么写在这里；您能读、能校验，改不了也删不了。", en: "This shows what your post can do. You can read and verify the audit trail, but you cannot change or delete it."}
    - at: .tz-me
      text: {zh: "先给自己的账号开动态验证码。", en: "First turn on one-time codes for your own account."}
