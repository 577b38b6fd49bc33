# What is owed, and what follows. How these files are read: taizhang/web/help/topics.py
- code: duties
  pages: [/duties/]
  posts: [secretary, recorder, leader]
  question: {zh: "任务是从哪里来的，凭什么要我做？", en: "Where do duties come from, and why do I have to do them?"}
  answer:
    zh: 任务由制度标准和组织的实际情况自动算出：有没有支委会、有没有党小组、在哪一类别。点开任务看得到条款、日期和依据；不是谁临时布置的。
    en: "They are calculated automatically from the rule pack and the facts about your organisation: whether it has a committee or Party groups, and its category. Open a duty to see its clause, dates and basis. No one adds them at short notice."
  steps:
    - {zh: "过了到期日还有宽限天数，宽限内办完不算逾期。", en: "After the due date there is a grace period. A duty completed within it is not overdue."}
    - {zh: "过了期补不了的，按“{Can no longer be done}”写一句原因，几个月的可以一起说；上级免办、记为未开展，或者请您仍然补上。", en: "If it is too late to make up for a duty, press “{Can no longer be done}” and give the reason in one sentence. You can explain several months at once. The office above then waives the duty, records it as not done, or asks you to complete it after all."}

- code: not-applicable
  pages: [/duties/not-applicable/, /ledger/not-applicable/]
  posts: [secretary]
  question: {zh: "我们支部没有支委会，会不会被扣分？", en: "Our branch has no committee. Will we lose points?"}
  answer:
    zh: "不会。不适用的制度不计入应办总数，原因写在“{Institutions that do not apply, and why}”里。实际情况与名册不符的，先更正名册。"
    en: "No. Institutions that do not apply are not counted in the total. See “{Institutions that do not apply, and why}”. If the register is wrong, correct it first."

- code: light
  pages: []
  posts: [secretary, office, district_office, leader]
  question: {zh: "绿灯、黄灯、红灯是什么意思？", en: "What do the green, yellow and red lights mean?"}
  answer:
    zh: 看眼前还有几项没完成：两项以内绿，三到六项黄，再多红。颜色是提醒和帮助，不是考核结果；支部自己先看到，上级晚一天看到。
    en: "They show how many items are unfinished at the moment: up to two is green, three to six is yellow, and more is red. The colour is a reminder and an offer of help, not an assessment result. The branch sees it first; the office above sees it a day later."
  steps:
    - {zh: "点“{How it is calculated}”可看到计入的每一项。已提交的、已说明补不了的不算支部的，等久了算上级的。", en: "“{How it is calculated}” lists the items that the light counts. Items that you have submitted, or have said can no longer be done, do not count against the branch. If they wait too long, they count against the office above."}
    - {zh: "红灯自动成为上级的帮扶事项：不是扣分，是要人来帮。", en: "A red light automatically becomes a support task for the office above. Its purpose is to get you help, not to deduct points."}

- code: points
  pages: [/points/]
  posts: [secretary, member, leader]
  question: {zh: "积分怎么来，能不能手工加分？", en: "Where do points come from? Can anyone add points by hand?"}
  answer:
    zh: 记录审核通过后按制度标准自动计分，每一分都能点到那次活动。谁也不能手工打分；错了可以更正积分，原来那一笔也留着。
    en: "When a record is approved, its points are calculated automatically by the rule pack. You can open every point to see the gathering it came from. No one can enter points by hand. Mistakes can be corrected, and the original entry is kept."
  steps:
    - {zh: "同一次活动同一个项目只计一次；封顶的分在总分下面写明。", en: "The same item counts once per gathering. Points over the limit are shown below the total."}
    - {zh: "有党员积分方案时，党员的积分按方案算；制度标准记的分叫活动分。", en: "Under a scheme for members, its score is a member's points. The rule pack's sum is then called activity points."}
    - {zh: "志愿服务只加分、从不扣分。", en: "Volunteering only adds points. It never takes any away."}

- code: calendar
  pages: [/calendar/]
  posts: [secretary, office]
  question: {zh: "怎么看一个月的安排？", en: "How do I see the plan for a month?"}
  answer:
    zh: "[/calendar/]按月列出任务的到期日、党员活动日和会议；节假日和调休按国务院公布的日历算。"
    en: "[/calendar/] shows the due dates, the Party member activity day and the meetings of each month. Public holidays and make-up working days follow the official State Council calendar."
  steps:
    - {zh: "以后几个月的任务按现在的规则和名册算出，灰色显示，到当月1日才下达；记录表可以提前打印。", en: "Duties of later months are calculated from today's rules and register and shown in grey. They are issued on the first of their month, and you can print their sheets ahead."}
    - {zh: "点“{Plan a gathering}”填时间、地点和主题，就有一条可发到群里的通知；党员在自己的页面看到，可以请假；当天首页出现填好的记录。安排与否不考核、不统计。", en: "Press “{Plan a gathering}” and enter time, place and theme to get a notice for the chat group. Members see it on their own page and can ask for leave. On the day, the home page offers the record, filled in. Planning is neither assessed nor counted."}

- code: ledger
  pages: [/ledger/, /me/ledger/]
  posts: [secretary, office, district_office, leader]
  question: {zh: "怎么查台账、导出、打印？", en: "How do I search, export and print the ledger?"}
  answer:
    zh: "[/ledger/]是一张总表：选组织、时间、制度和状态，上面的合计、下面的明细和导出的表格说的是同一批数。"
    en: "[/ledger/] is one table. Choose the organisation, period, institution and status. The totals above, the rows below and the exported workbook all show the same data."
  steps:
    - {zh: "“{Workbook}”导出成表格，“{Print}”打印；地址栏里的网址发给同事，他打开看到的就是同样的条件。", en: "Press “{Workbook}” to export the table, or “{Print}” to print it. You can also send a colleague the address of the page. It opens with the same filters."}
    - {zh: "要一周或一个月的小结，按“{Weekly and monthly reports}”：从记录自动生成，谁都不用另写。", en: "For a summary of a week or a month, press “{Weekly and monthly reports}”. It is created automatically from the records, so no one has to write it."}
    - {zh: "要看过去某一天的情况，用“截至”日期。", en: "To see the situation on a past date, use the “As of” date."}

- code: indicators
  pages: [/indicators/, /summary/]
  posts: [secretary, office, district_office, leader]
  question: {zh: "上级要一个数，或者要一张统计表，怎么出？", en: "How do I get a number, or a table of statistics?"}
  answer:
    zh: "打开[/indicators/]，选一张常用表，或者输入想要的指标，如“女党员占比”，再选组织、时间和分组。数字都由记录算出，不用向支部要。"
    en: "Open [/indicators/] and choose a supplied table, or type an indicator. Then choose the organisation, the period and the grouping. All numbers are calculated from the records, so you need not ask the branches."
  steps:
    - {zh: "“{All indicators}”列出每个指标的口径；按“{Set conditions}”可以只统计一部分，或者算占比。", en: "“{All indicators}” lists each with its definition. “{Set conditions}” counts only a part, or gives its share."}
    - {zh: "点组织名称看下一级，点数字看明细，点表头看口径。表下的说明写明哪些没有计入；“{No data}”不等于零。", en: "Open an organisation to go down a level, a number to see its rows, and a heading to see its definition. The notes below say what was not counted. “{No data}” is not zero."}
    - {zh: "“{Export}”得到表格文件。每月都要的表按“{Save}”，时间可以随日期自动更新。", en: "“{Export}” gives a workbook. Press “{Save}” for a table that you need each month; its period can follow the calendar."}

- code: leaders
  pages: []
  posts: [leader]
  question: {zh: "怎么从全{district}的数字看到一个支部？", en: "How do I get from the figures for the whole {district} to one branch?"}
  answer:
    zh: 首页的每个数字都能点开：全{district}、街道、支部，直到那次会议的记录。各单位按名称排列，不排名次。
    en: "You can open every number on the home page: from the whole {district} to a street, a branch and the record of a meeting. Organisations are listed by name and are not ranked."
  steps:
    - {zh: "“{Organisations that need help}”列出未完成最多的组织；颜色不计入考核。", en: "“{Organisations that need help}” lists the organisations with the most unfinished items. Colours do not count in any assessment."}
    - {zh: "“{Where records are missing}”看哪项制度普遍落后，多半是制度或工作量的问题，不是某个支部的问题。", en: "“{Where records are missing}” shows which institution is behind everywhere. The cause is then usually the rule or the workload, not one branch."}

- code: scores
  pages: [/scores/]
  posts: [secretary, office, district_office, leader]
  question: {zh: "考核得分怎么来的，能不能提出异议？", en: "How is a score calculated, and can we object to it?"}
  answer:
    zh: "[/scores/]一句话写明得分，“{How the score was calculated}”逐层点开，直到任务、记录、免办或者写明理由的评分。没有的数据不当零分，不适用的不计入应办总数；汇总之前都是暂计。"
    en: "[/scores/] explains the score in one sentence. “{How the score was calculated}” opens it level by level, down to the duty, record, waiver or mark with a written reason. Missing data does not count as zero, and anything that does not apply is not counted in the total. All scores are provisional until the period is closed."
  steps:
    - {zh: "“{What would change the grade}”列出还能办、办了就能升等次的事项和各自的分。", en: "“{What would change the grade}” lists what you can still do to reach a higher grade, and how many points each item would bring."}
    - {zh: "公示期内点“{Object}”，写清哪一部分、哪里不对；由没有给过这些评分的人书面答复。", en: "During the preview, press “{Object}” and say which part is wrong and why. Someone who gave none of these marks will answer in writing."}
    - {zh: "再次公示时计入成立的异议和按时报送的记录，列出变动；公布后看得到结果用在哪里。", en: "A second preview takes in upheld objections and records that were submitted in time, and lists the changes. After publication, you can see what the results are used for."}
    - {zh: "不按得分列名单、不排名；确有依据打开排名开关的，也只在同类、达到最少数量时显示位次。", en: "Organisations are not listed by score or ranked. Ranking can be switched on only if there is a documented basis. Even then, a rank is shown only within the same category, and only if it has enough organisations."}
