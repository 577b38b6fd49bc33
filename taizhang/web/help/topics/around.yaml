# What stands around the chain of duties and records. How these files are read: taizhang/web/help/topics.py
- code: wall
  pages: [/wall/]
  posts: [office, district_office, leader]
  question: {zh: "大屏怎么用？", en: "How do I use the wall screen?"}
  answer:
    zh: "在会议室的电脑上打开[/wall/]，按F键全屏，几个主题轮流显示，按P键暂停，按左右方向键切换，数字每分钟自动更新。只有数量，没有个人；各街道按位置排列，不排名；灯色比下级自己看到的晚一天。"
    en: Open [/wall/] on the computer in the meeting room and press F for full screen. The subjects take turns; P pauses, and the arrow keys turn. The numbers update automatically every minute. The screen shows totals only, not individual people. Streets are arranged by location and are not ranked. The colours appear a day after the organisations below have seen their own.
  steps:
    - {zh: "每个数字都能点开，看到它背后的明细。", en: "Select any number to see the details behind it."}
    - {zh: "手机上打开的是同一页，自上而下排列；“{Another screen}”换一个组织。", en: "On a phone, the same page appears in a single column. Press “{Another screen}” to see another organisation."}

- code: cases
  pages: [/cases/, /me/cases/]
  posts: [secretary, recorder, member, office]
  question: {zh: "怎么投诉、提建议、求助或更正？", en: "How do I make a complaint or suggestion, or ask for help or a correction?"}
  answer:
    zh: 每个页面最下面都能提，可以匿名。提交后得到编号，投诉和更正15个工作日内答复，建议30个，帮扶5个；涉及哪个办公室，就不由那个办公室答复。
    en: You can do this at the bottom of every page, anonymously if you like. You then get a number. Complaints and corrections are answered within 15 working days, suggestions within 30 and requests for help within 5. If your case concerns an office, that office does not answer it.
  steps:
    - {zh: "答复不满意可以要求重办一次，期限重新计算。", en: "If you are not satisfied with the answer, you can ask once for the case to be handled again. The deadline then starts again."}
    - {zh: "匿名提交的，凭收据上的编号和暗码查看答复。", en: "If you sent your case anonymously, use the number and the code on your receipt to see the answer."}

- code: notices
  pages: [/notices/, /me/digest/, /me/contact/]
  posts: [secretary, member, office]
  question: {zh: "会收到哪些消息，什么时候发？", en: "Which messages will I get, and when?"}
  answer:
    zh: 与您有关的都在“消息”里，每周最多一份摘要。夜间和节假日不发；哪些算紧急由公布的表规定，不由谁临时决定。读没读只有您自己知道。
    en: Everything that concerns you is under “Notices”. You get at most one digest a week. Nothing is sent at night or on holidays. A published table says what is urgent, so nobody decides this on the spot. Only you know whether you have read a message.

- code: circulars
  pages: [/circulars/]
  posts: [office, district_office]
  question: {zh: "怎么给下级发通知？", en: "How do I send a circular to the organisations below?"}
  answer:
    zh: 写好先看要花全部收件人多少分钟，再决定发不发。通知不要求回复，也不要求报送落实情况；发错了可以撤回。
    en: Write the circular first. You then see how many minutes it will take all recipients in total, and you can decide whether to send it. A circular does not ask for a reply or a progress report. If you send one by mistake, you can recall it.

- code: connectors
  pages: [/connectors/]
  posts: [system_admin]
  question: {zh: "怎么接上邮件或单位的消息平台？", en: "How do I connect email or our messaging platform?"}
  answer:
    zh: 连接只送每周摘要和规定的紧急消息，正文不带个人信息。先试发一次，成功才启用；密钥只存密文。
    en: A channel sends only the weekly digest and the messages defined as urgent. The text contains no personal information. Send a test message first. You can turn the channel on only if the test works. Its secret is stored only in encrypted form.

- code: forms
  pages: [/forms/]
  posts: [secretary, office, district_office]
  question: {zh: "为什么有的表发不出去？", en: "Why can some forms not be sent?"}
  answer:
    zh: 每张表先登记：谁要、依据什么、给谁填、多久一次、哪天到期。系统里已有的项目自动填好；与别的表重复的不予登记。发之前先看到下面一共要花多少分钟。
    en: "Every form is registered first: who needs it, on what basis, who fills it in, how often and until when. Anything the system already knows is filled in automatically. A form that duplicates another cannot be registered. Before you send a form, you see how many minutes it will take the organisations below in total."
  steps:
    - {zh: "填表的人只填系统里没有的，看到没写依据的表可以不填，并提意见。", en: "When you fill in a form, you enter only what the system does not have. If a form does not state its basis, you do not have to fill it in, and you can complain about it."}

- code: meter
  pages: [/burden/]
  posts: [office, district_office, leader]
  question: {zh: "基层一个月花了多少时间，怎么算的？", en: "How much time do the organisations below spend in a month, and how is it measured?"}
  answer:
    zh: 按实际使用累计到组织和月份：多少分钟、多少次录入、几张表、几份通知。不记到个人，没有在线时长。超过上限，发表的单位先收到提醒。
    en: "The system adds up actual use by organisation and month: how many minutes, entries, forms and circulars. It does not record this for individual people, and it does not count time online. If the total goes over the cap, the office that sent the forms is the first to be told."

- code: policies
  pages: [/policies/]
  posts: [district_office, leader]
  question: {zh: "扫码、排名、要照片这些功能能不能打开？", en: "Can features such as check-in by QR code, rankings or required photos be turned on?"}
  answer:
    zh: 默认全部关闭。打开必须登记文件依据，最长一年，不溯及既往，受影响的人都看得到。有些功能没有开关，永远打不开。
    en: They are all off by default. To turn one on, you must record the document it is based on. It stays on for at most one year and does not apply to the past. Everyone affected can see it. Some features have no switch and can never be turned on.

- code: visits
  pages: [/visits/, /home/visits/]
  posts: [office, district_office, secretary]
  question: {zh: "走访检查怎么安排？", en: "How are visits planned?"}
  answer:
    zh: 每个部门每年一项检查计划，其他要看的内容并进去；没有计划不能走访。安排后支部马上看得到，间隔不够的日期会被挡住，并提示与谁一起去。
    en: Each office has one inspection plan a year, and anything else it wants to check goes into that plan. Without a plan, there can be no visits. The branch sees a visit as soon as it is planned. If the date is too close to another visit, you cannot choose it, and the page tells you who you could go with.
  steps:
    - {zh: "在计划页点“{Inspectors}”，把参加走访的人员列入名单。", en: "On the page of the plan, press “{Inspectors}” and add the people who will take part in visits."}
    - {zh: "在走访页面勾选人员、指定带队人，点“{Send them}”；不能检查自己所在或任职的组织。", en: "On the page of the visit, tick the people who will go, choose who leads and press “{Send them}”. Nobody can inspect an organisation that they belong to or hold a post in."}

- code: findings
  pages: [/findings/, /letters/]
  posts: [secretary, office, district_office]
  question: {zh: "检查发现的问题怎么整改、怎么销号？", en: "How is a finding corrected and closed?"}
  answer:
    zh: 先给时间整改：写一句话说明做什么、谁负责，做完申请销号，由另一人验收后销号，过一段时间再复核。按期改好的不扣分；红灯组织先得到帮扶，再谈发文。
    en: You get time to correct it first. Write one sentence that says what will be done and who is responsible. Submit it when the work is done. Another person then accepts it and closes the finding, and it is checked again some time later. If you correct it on time, you lose no points. An organisation with a red light gets help first. Letters come only after that.
  steps:
    - {zh: "支部在[/findings/]里点“{Findings for us to correct}”，看要改什么、到哪天、谁来帮。", en: "In a branch, open [/findings/] and press “{Findings for us to correct}”. You can see what to correct, by when and who will help."}
    - {zh: "办公室在走访页面点“{Findings to correct}”，只选确实要改的。", en: "In an office, open the page of the visit and press “{Findings to correct}”. Choose only what really needs to be corrected."}

- code: supervision
  pages: [/supervision/]
  posts: [office, district_office, leader]
  question: {zh: "哪个纪检组监督我们，怎么定的？", en: "Which supervision group supervises us, and how is that decided?"}
  answer:
    zh: 每个{district}直单位恰好由一个派驻纪检组负责。有单位无人负责或重复负责时，新版不能发布，并列出是哪些单位。历次版本都保留，任何一天由谁监督都能查到。
    en: "Each unit directly under the {district} has exactly one supervision group. If a unit has no group or more than one, the new version cannot be published, and the page lists the units concerned. All versions are kept, so you can check who supervised whom on any day."
  steps:
    - {zh: "在“{Versions}”里点“{Prepare the next version}”，以现行分工为底稿。", en: "Under “{Versions}”, press “{Prepare the next version}”. It starts as a copy of the current assignments."}
    - {zh: "勾选单位，选纪检组，点“{Assign to this group}”。", en: "Tick the units, choose a supervision group and press “{Assign to this group}”."}
    - {zh: "没有遗漏、没有重复时，点“{Publish}”。", en: "When no unit is left out and none has two groups, press “{Publish}”."}

- code: field
  pages: [/field/]
  posts: [office, district_office]
  question: {zh: "村里没有信号，检查怎么填？", en: "How do I fill in an inspection in a village with no signal?"}
  answer:
    zh: 出发前在手机上打开一次“现场检查”，以后没有信号也能打开、填写、拍照、签名。内容先存在手机里，有信号后自动发送，每一项都显示是否送达；未被接收的会说明原因，可以重新发送。照片和签名都可以不要。
    en: Open “On-site inspection” once on your phone before you leave. After that, you can open it, fill it in, take photos and sign without a signal. Everything is saved on the phone first and sent automatically when there is a signal. Each item shows whether it has arrived. If an item is refused, you see the reason and can send it again. Photos and signatures are optional.

- code: draws
  pages: [/draws/, /visits/rounds/]
  posts: [office, district_office, secretary]
  question: {zh: "随机抽取是怎么抽的，怎么知道没有人挑选？", en: "How does the random draw work, and how do I know that nobody chose the result?"}
  answer:
    zh: "先公布名册，再由当众掷出的骰子或开奖号码决定，谁也不能事先知道。走访暗查的名单先密封，最后一次走访后公开。不登录也能在公开的抽取页面下载文件，自己再抽一遍。"
    en: The draw list is published first. Then dice thrown in public or lottery numbers decide the result, so nobody can know it in advance. For unannounced visits, the result is sealed and made public after the last visit. Anyone can download the files from the public page of draws, without signing in, and repeat the draw.
  steps:
    - {zh: "在年度计划里点“{Open a round}”，再点“{Prepare the draw}”。", en: "In the yearly plan, press “{Open a round}”, then “{Prepare the draw}”."}
    - {zh: "填写抽取数量和见证人，点“{Publish the draw list}”。", en: "Enter how many to draw and who the witnesses are, then press “{Publish the draw list}”."}
    - {zh: "数值产生后，在抽取页面照实录入。", en: "When the value is known, enter it on the page of the draw exactly as it is."}

- code: samples
  pages: [/samples/]
  posts: [secretary, district_office]
  question: {zh: "记录质量怎么看，为什么请我评阅？", en: "How is the quality of records checked, and why am I asked to read one?"}
  answer:
    zh: 已审核的记录随机抽百分之五，不显示姓名，请别的街道的书记评阅，每人每月最多一份，可以谢绝。结果用来改进，不给任何人打分；凭种子谁都能重抽核对。
    en: Five per cent of approved records are drawn at random. Names are hidden, and secretaries from other streets read the records. You get at most one a month, and you can decline. The results are used to improve, and nobody is given a score. With the seed, anyone can repeat the draw to check it.

- code: feeds
  pages: [/me/feeds/]
  posts: [secretary, member]
  question: {zh: "怎么把任务和活动日放进手机日历？", en: "How do I add duties and activity days to the calendar on my phone?"}
  answer:
    zh: 在自己的页面建立一个订阅日历，把保密地址加进手机或电脑。里面没有姓名和到会情况；手机丢了，在这里撤销。
    en: Create a calendar subscription on your own page and add its secret address to your phone or computer. It contains no names and no attendance. If you lose your phone, revoke the subscription here.

- code: filters
  pages: [/me/filters/, /filters/]
  posts: [office, district_office, leader]
  question: {zh: "每次都要重新选条件，能不能存下来？", en: "Can I save my conditions instead of choosing them again every time?"}
  answer:
    zh: 在任一列表选好条件，存为常用筛选，可以设为打开列表时先用，也可以共享。存的是条件不是数据，别人打开只看到他有权看的。
    en: Yes. Choose your conditions on any list and save them as a filter. You can have the list open with this filter, and you can share it. Only the conditions are saved, not the data. Other people see only what they have permission to see.

- code: keys
  pages: [/me/keys/, /keys/]
  posts: [security_admin]
  question: {zh: "别的系统怎么读写这里的数据？", en: "How can other systems read and write data here?"}
  answer:
    zh: 用接口 /api/v1/，凭密钥访问。密钥只有申请人自己的权限，写明范围和到期日，只显示一次，随时可以停用；同样的动作、同样的审核，没有后门。
    en: They use the API at /api/v1/ with a key. A key has only the permissions of the person who applied for it. It states its scope and its end date. It is shown only once, and you can deactivate it at any time. The same actions and the same reviews apply, without exception.
