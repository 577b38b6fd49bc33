# Offices: reviewing, helping, keeping the tree. How these files are read: taizhang/web/help/topics.py
- code: review
  pages: [/reviews/]
  posts: [office, district_office]
  question: {zh: "怎么审核，能不能一批一起审？", en: "How do I review records, and can I review several at once?"}
  answer:
    zh: "[/reviews/]里等得最久的排在最前。左边是记录，旁边是它要完成的任务和佐证；上次看过以后改动的地方有标记。自己交的不能自己审。"
    en: "In [/reviews/], the records that have waited longest come first. The record is on the left. Next to it are the duties it will fulfil and the evidence. Changes since you last looked are marked. You cannot review what you submitted yourself."
  steps:
    - {zh: "一条一条看：{Approve}，或{Send back}并写明要补什么；选了“{Part in question}”，支部打开就是那一栏。", en: "One at a time: press “{Approve}”, or press “{Send back}” and say what needs to be added. If you choose the “{Part in question}”, the branch's form opens there."}
    - {zh: "成批审：勾选后点“{Approve selected …}”，先看会完成哪些任务、得多少分，再确认，之后还能撤销。可能是同一次活动的两条不会成批通过，要打开核对。", en: "Several at once: tick the records and press “{Approve selected …}”. Check which duties they fulfil and how many points they earn, then confirm. You can still undo this afterwards. Two records that may be of the same gathering are not approved together. Open them and compare them."}
    - {zh: "没有内容、合并不当、人数不足的记录标有“{Needs checking}”，逐条勾选才会一并通过。", en: "Records without content, with an unusual combination or with too few people are marked “{Needs checking}”. They are approved with the others only if you tick each of them."}

- code: helping
  pages: []
  posts: [office, district_office]
  question: {zh: "怎么知道该帮哪个支部？", en: "How do I know which branch needs help?"}
  answer:
    zh: "首页“{Organisations that need help}”列出未完成最多的组织。点开看是人手、时间还是名册不对的问题；亮红灯的会成为您的帮扶事项，有编号、有期限。"
    en: "“{Organisations that need help}” on the home page lists the organisations with the most unfinished items. Open one to see whether the problem is staff, time or an incorrect register. A red light becomes a support task for you, with a number and a deadline."
  steps:
    - {zh: "确实不该办的，在任务页“{Waive}”，理由支部看得见。", en: "If a duty really should not be done, press “{Waive}” on its page. The branch can see the reason."}
    - {zh: "走访要先列入年度计划，同一个组织两次走访之间要隔足时间。", en: "Visits must first be included in the yearly plan. There must be enough time between two visits to the same organisation."}

- code: organizations
  pages: [/organizations/, /staffing/]
  posts: [office, district_office]
  question: {zh: "组织建立、改名、合并、换隶属怎么办？", en: "How do I set up, rename, merge or move an organisation?"}
  answer:
    zh: 都按生效日期办理，过去的台账仍算在当时的隶属关系下。合并、拆分先看会带来什么变化，再确认。
    en: "Every change takes effect on a set date. Earlier ledgers still belong to the organisation that was responsible at the time. Before you confirm a merger or a split, you can see what it will change."
  steps:
    - {zh: "在[/organizations/]里打开上级组织，点“{Set up an organisation}”。", en: "In [/organizations/], open the organisation above and press “{Set up an organisation}”."}
    - {zh: "在组织的班子页点“{Change the secretary}”，职务、账号和权限一并交接；还要管理员办的，会出现在他们的首页。", en: "Among the posts of the organisation, press “{Change the secretary}”. Post, account and rights change together. What is left for the administrators appears on their home pages."}

- code: people
  pages: [/people/]
  posts: [secretary, office]
  question: {zh: "党员名册怎么维护？", en: "How do I keep the register of members up to date?"}
  answer:
    zh: "[/people/]里每个人只登记一次，按身份证号或姓名认人。电话和身份证号平时只显示一部分，看完整号码要写理由，本人看得到谁看过。"
    en: "In [/people/], each person is registered only once and is identified by identity number or name. Phone and identity card numbers are hidden. To see them, you must give a reason, and the person can see who has viewed them."
  steps:
    - {zh: "转接组织关系用“{Transfer}”，可不参加用“{Exempt from attending}”，都写生效日期。", en: "Use “{Transfer}” to move a membership, and “{Exempt from attending}” for someone who does not have to attend. Enter the date from which each applies."}

- code: branch-members
  pages: []
  posts: [secretary]
  question: {zh: "谁还没谈心，谁总没来，怎么联系？", en: "Who has had no talk, who stays away, and how do I ring them?"}
  answer:
    zh: "[/people/]里每人一行：到会、谈心、党费、学时。书记点“{Ring}”就能联系本支部党员，不用写理由；本人看得到。"
    en: "[/people/] has one row for each member: attendance, talks, dues and hours. A secretary presses “{Ring}” without giving a reason; the member can see this."

- code: imports
  pages: [/imports/]
  posts: [office, district_office]
  question: {zh: "已有的名单能不能直接导入？", en: "Can I import the lists that I already have?"}
  answer:
    zh: 能。党组织一览表、党员名册、书记名单一起上传，版式、顺序都不限。上传以后先看会新增、更改哪些，有一行不对全部不入；不对的行可以不存，或改好再传。
    en: "Yes. Upload the lists of organisations, members and secretaries together, in any layout and order. You then see what will be added or changed. If one row has an error, nothing is imported. Leave such rows out, or correct them and upload the file again."
  steps:
    - {zh: "在[/imports/]选上全部文件；没有现成名单的，下载空白表填写。", en: "In [/imports/], select all the files. If you do not have a list yet, download a blank template and fill it in."}
    - {zh: "村、社区设的是党总支或党支部的，在名单中写明全称，如“东关村党支部”，系统按原名登记。", en: "If a village or community has a general branch or a branch, enter its full name in the list, for example “Dongguan Village Party Branch”. The system registers the name exactly as you enter it."}
    - {zh: "读得不对就点蓝字改，再确认；可用“{Undo this import}”撤销。", en: "Click a blue label to correct the reading, then confirm. “{Undo this import}” takes it back."}

- code: packs
  pages: [/packs/]
  posts: [district_office, office]
  question: {zh: "各项制度在哪里看，怎么改？", en: "Where can I see the institutions, and how do I change them?"}
  answer:
    zh: "[/packs/]列出每项制度的要求、条款、来源和例子，标明“已核对”还是“建议”。已发布的版本不再改动，要改就发布下一版，定好生效日期；以前的台账仍按以前的版本。点“{Editions of regulations}”可以看到各项规则依据哪一版法规，哪些已过时。"
    en: "[/packs/] shows the rule, clause, source and an example for each institution, and whether it has been checked or is a proposal. A published version is never changed. To change something, publish a new version and set its start date. Earlier ledgers keep the earlier version. “{Editions of regulations}” shows which edition of a regulation each rule follows, and what is outdated."
  steps:
    - {zh: "点“{Draft a new version}”，在表中改频次、宽限、积分，或增加、停用制度。", en: "Press “{Draft a new version}”, and change frequencies, grace and points in the table, or add and switch off requirements."}
    - {zh: "看清一年增减多少任务，定好生效日期，点“{Publish}”；生效前可以撤回。", en: "Check what it costs in a year, choose the first day and press “{Publish}”. It can be withdrawn until it begins."}

- code: schemes
  pages: [/schemes/]
  posts: [district_office]
  question: {zh: "考核方案怎么看、怎么改，改了会影响谁？", en: "Where can I see the assessment scheme, how do I change it, and who is affected?"}
  answer:
    zh: "[/schemes/]列出每个版本：考核什么、各占多少、依据哪一条、多少分评为哪个等次。要改就起草新版本，草稿只有自己看得见，不用于考核；改一个数，右侧马上显示全部组织的等次怎样变化。已发布的版本不再改动，新版本只用于以后开始的考核期。"
    en: "[/schemes/] shows for each version what is assessed, how much each part counts, the clause behind it and the score for each grade. To change it, start a draft. Only you can see it, and it is not used for assessment. If you change a number, the effect on all grades appears on the right. Published versions never change. A new version applies only to periods that start later."
  steps:
    - {zh: "打开现行版本，点“{Start a new version}”；也可以上传方案文件。", en: "Open the version in force and press “{Start a new version}”. You can also upload a scheme file."}
    - {zh: "改权重、等次线和参数；有问题的地方就地标明。", en: "Change the weights, grade thresholds and parameters. Any problem is marked where it occurs."}
    - {zh: "点“{Which organisations change, and why}”看详情，也可以换到过去的考核期回算。", en: "Press “{Which organisations change, and why}” for details, also for a past period."}
    - {zh: "在右侧选定从哪一期开始，点“{Publish}”。", en: "Choose the first period on the right, and press “{Publish}”."}

- code: issuing
  pages: [/duties/issuances/]
  posts: [district_office]
  question: {zh: "每月的任务要不要人工下达？", en: "Do I have to issue the duties every month?"}
  answer:
    zh: "不用。每天夜里自动补齐待办事项；新成立的组织当天补上。要提前看或补发，用“{Issue duties}”，重复点也不会多出来。年中启用的，首次下达后在该页选择已开始的任务如何处理：不计入、视为已完成或要求补录；选错了可以更改。"
    en: "No. Missing duties are issued automatically every night. A new organisation gets its duties on the same day. To see them early or to issue missing ones, use “{Issue duties}”. Pressing it twice does not create duplicates. After the first issue, that page asks what becomes of periods that have begun: they are left out, taken as done on paper, or need records. You can change the choice."

- code: review-meetings
  pages: [/review-meetings/, /panel/, /vote/]
  posts: [secretary, office, district_office]
  question: {zh: "述职评议会怎么开，投票真的匿名吗？", en: "How do I hold a review meeting, and are the votes really anonymous?"}
  answer:
    zh: "[/review-meetings/]里召集。述职报告由台账自动起草，书记修改后提交，提交后保持原样；一述一评；凭评议条上的评议码测评，不登录、不留姓名、时间和顺序，只留票数，测评结束前谁也看不到。"
    en: "Call it in [/review-meetings/]. Each report is drafted from the ledger. The secretary edits and submits it, and it then cannot change. Each report receives a comment. People vote with the code on their slip and do not sign in. No names, times or order are kept, only the number of votes. No one can see the votes until voting closes."
  steps:
    - {zh: "书记：“{Write the self-report}”，补上台账里没有的问题和打算，再“{Submit}”。", en: "Secretary: press “{Write the self-report}”, add the problems and plans that are not in the ledger, then press “{Submit}”."}
    - {zh: "机构：“{Add seats}”，写明所属组织的评议人不评议本组织；“{Generate and print the codes}”，当场分发。", en: "Office: press “{Add seats}”. A seat that belongs to an organisation does not vote on that organisation. Press “{Generate and print the codes}” and hand them out at the meeting."}
    - {zh: "报告、评议码都齐了，由打印评议码以外的人“{Open voting}”，大屏显示二维码和已收张数；填好点评后“{Close voting}”。", en: "When all reports and codes are ready, a person who did not print the codes presses “{Open voting}”. The large screen shows the QR code and the number of votes received. Enter the comments, then press “{Close voting}”."}

- code: reports
  pages: [/reports/]
  posts: [office, district_office, leader]
  question: {zh: "周报、月报怎么写？", en: "How do I write the weekly and monthly reports?"}
  answer:
    zh: "在[/reports/]点一下，系统按记录成稿，数字都能点开。支部什么也不用报。"
    en: "One click in [/reports/] is enough. The system writes the report from the records, and you can open every number. Branches do not have to send anything."
  steps:
    - {zh: "点“{Can be drafted now}”里的一项，直接在正文里补几句话；带底色的数字不能改写，可以从“{Insert a number}”里添加。存在问题已按数字拟好，事例用“{Choose examples}”选用；空着的段落不印出。", en: "Choose an item under “{Can be drafted now}” and type in the text itself. You cannot type over the shaded numbers; add more from “{Insert a number}”. Problems are drafted from the numbers, and “{Choose examples}” offers gatherings. An empty paragraph is not printed."}
    - {zh: "点名送同事核稿，报告就出现在对方首页；核稿人再送领导“{Sign}”。签发后编号，文字和数字不再变。", en: "Pass it to a colleague by name: it appears on their home page. They check it and pass it to a leader, who presses “{Sign}”. The report gets a number, and its text and figures no longer change."}
    - {zh: "“印发”送达下级，随每周摘要到，不单独打扰；发现有误可以“{Recall}”再更正。", en: "Issue it to the organisations below. It arrives with the weekly digest, so it does not disturb anyone. If you find a mistake, press “{Recall}” and correct it."}
    - {zh: "方案、办法等制度文件也从“{Draft another}”开始：选“制度文件”，写上标题，文字由人来写。", en: "Policy documents, such as plans and measures, also start with “{Draft another}”. Choose “Policy document” and enter a title. You write the text yourself."}
    - {zh: "收到的文件真不真，用“{Check a file}”核验。", en: "To check whether a file you received is genuine, use “{Check a file}”."}

- code: report-indicators
  pages: []
  posts: [office, district_office]
  question: {zh: "报告里怎样引用其他指标和统计表？", en: "How do I quote other indicators and tables in a report?"}
  answer:
    zh: "有权查看的指标都能写进草稿和模板。待审核、未到期等情况，系统会在文末说明。"
    en: "A draft or a template can quote every indicator that you may see. A note at the end says what awaits review or is not yet due."
  steps:
    - {zh: "在草稿旁展开“{All other indicators}”，点选一项，或按名称查找，如女党员占比。", en: "Open “{All other indicators}” beside the draft. Choose one, or search for it by name."}
    - {zh: "整张表从统计页插入：选好草稿，点“{Insert the table}”。", en: "A whole table comes from the page of statistics: choose the draft, and press “{Insert the table}”."}

- code: yearly-report
  pages: []
  posts: [office, district_office, leader]
  question: {zh: "年度工作总结和年度考核结果通报怎么写？", en: "How do I write the yearly report and announce the year's results?"}
  answer:
    zh: "12月1日起可以生成年度工作总结，数字由系统算出，没有数据的内容不印出。年度考核结果公布后，可以生成结果通报。支部不用写总结。"
    en: "The yearly report can be drafted from 1 December. Its numbers are calculated, and subjects without data are left out. The circular about the year's results can be drafted once they are published. Branches write no yearly report."
  steps:
    - {zh: "在[/reports/]的“{Can be drafted now}”里点年度工作总结；以前年度的从“{Draft another}”里选。", en: "In [/reports/], choose the yearly report under “{Can be drafted now}”. For an earlier year, press “{Draft another}”."}
    - {zh: "补写做法、问题和打算，再送人核稿、签发。", en: "Add what you did, what went wrong and what you plan. Then pass it on for checking and signing."}
    - {zh: "签发前数字如有变化，页面会提示，点“{Start the count again}”即可更新。", en: "If the numbers change before it is signed, its page says so. Press “{Start the count again}” to update them."}

- code: document-words
  pages: [/reports/templates/]
  posts: [office, district_office]
  question: {zh: "文稿的固定文字能改吗？", en: "Can we change the standard text of our documents?"}
  answer:
    zh: "可以。在[/reports/]点“{Document templates}”选文种，下载 Word 模板改好传回，先用真实记录试，满意了再启用。版式按国家标准自动排。"
    en: "Yes. In [/reports/], press “{Document templates}” and choose a type of document. Download the Word template, change it and upload it again. Try it with real records first, and start using it when you are satisfied. The layout follows the national standard automatically."
  steps:
    - {zh: "“{Download the Word template}”，双花括号里的数据项保留，可以挪动位置。", en: "Press “{Download the Word template}”. Keep the data fields in double braces. You can move them."}
    - {zh: "“{Upload and try}”，看效果；“{Use it from now on}”后新文稿都用它，“{Withdraw}”就恢复原来的。", en: "Press “{Upload and try}” to see the result. Press “{Use it from now on}” to use it for all new documents, or “{Withdraw}” to go back to the earlier text."}

- code: figures
  pages: [/figures/]
  posts: [secretary, office, district_office, leader]
  question: {zh: "领导要一组数字，去哪儿找？", en: "My leader wants some figures. Where do I find them?"}
  answer:
    zh: "在[/figures/]。可以换单位、换日期，每个数都能点开看依据。党员人数的年报在[/people/]的“{Party statistics}”里。"
    en: "In [/figures/]. You can choose another office or date, and open every number to see what it is based on. The yearly return of member numbers is under “{Party statistics}” in [/people/]."
  steps:
    - {zh: "选日期或单位，点“{Show}”。", en: "Choose a date or an office and press “{Show}”."}
