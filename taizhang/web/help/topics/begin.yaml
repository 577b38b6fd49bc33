# What concerns everybody. How these files are read: taizhang/web/help/topics.py
# {Words of a button} and [/address/] stand for the real names on the page, in the reader's language.
- code: today
  pages: [/, /inbox/]
  posts: [secretary, recorder, office, district_office, leader, member, system_admin, security_admin, audit_admin]
  question: {zh: "从哪里开始？", en: "Where do I start?"}
  answer:
    zh: 首页回答一个问题：现在该做什么。您的岗位决定首页显示什么；有几个岗位的，在页面上方切换。
    en: "The home page answers one question: what do I need to do now? Your post decides what the page shows. If you have several posts, you can switch between them at the top of the page."
  steps:
    - {zh: "看“{Things to do}”：按日期排，今天的在最前，办完就消失。", en: "Look at “{Things to do}”. It is in order of day, today first, and a line goes when it is done."}
    - {zh: "顶栏的数字就是要办的件数。只是告知的消息不计数，在“{Notices}”里看。", en: "The number in the top bar counts that list. Messages that only inform you are not counted; read them under “{Notices}”."}
    - {zh: "每个数字都能点开，看到它背后的记录。", en: "Select any number to see the records behind it."}
    - {zh: "做错了不要紧：保存后有“撤销”，已审核通过的可以更正。", en: "Do not worry about mistakes. After you save, you can press “Undo”. You can still correct what is already in the ledger."}

- code: first-days
  pages: []
  posts: [district_office, system_admin, security_admin]
  question: {zh: "刚装好系统，先做什么？", en: "The system has just been installed. What do I do first?"}
  answer:
    zh: "首页“{What comes next}”按顺序列出每一步和是否已完成，点名称就到那一页。第一条记录审核通过后，这份清单自动消失。"
    en: "“{What comes next}” on the home page lists every step in order and shows whether it is done. Select a name to go to its page. When the first record has been approved, the list disappears automatically."
  steps:
    - {zh: "在[/calendar/]载入当年节假日。", en: "In [/calendar/], load the holidays for the year."}
    - {zh: "在[/imports/]依次导入组织、党员和书记名单，用单位现有的表格即可。", en: "In [/imports/], import the lists of organisations, members and secretaries, in that order. You can use the spreadsheets that your office already has."}
    - {zh: "系统管理员在[/accounts-admin/]打印登录条，交给书记。", en: "The system administrator prints the sign-in slips in [/accounts-admin/] and gives them to the secretaries."}
    - {zh: "在[/packs/]看一遍规则，再点“{Issue duties}”。", en: "Read through the rules in [/packs/], then press “{Issue duties}”."}
    - {zh: "按清单补齐班子成员，选用考核方案。书记登记第一次活动，上级在[/reviews/]审核。", en: "Enter the missing committees and adopt a scheme. A secretary records the first gathering, and the office above reviews it in [/reviews/]."}

- code: first-sign-in
  pages: []
  posts: [secretary, recorder, office, district_office, leader, member]
  question: {zh: "第一次怎么登录？", en: "How do I sign in for the first time?"}
  answer:
    zh: 您会领到一张登录条，上面有网址、登录名和登录码。登录码只用于第一次登录；过期或丢了，请系统管理员重发。不用安装任何软件。
    en: "You receive a sign-in slip with the web address, your username and a sign-in code. The code is for the first sign-in only. If it has expired or is lost, ask the system administrator for a new one. You need not install anything."
  steps:
    - {zh: "在电脑或手机的浏览器里打开网址。", en: "Open the address in the browser of a computer or phone."}
    - {zh: "输入登录名，在“{Password}”一栏输入登录码，点“{Sign in}”。", en: "Enter your username, enter the code under “{Password}”, and press “{Sign in}”."}
    - {zh: "设一个自己的密码，至少8位，点“{Save and start}”。", en: "Choose your own password of at least 8 characters, and press “{Save and start}”."}

- code: sign-in
  pages: [/accounts/login/, /accounts/password/, /accounts/2fa/, /accounts/, /setup/]
  posts: [secretary, recorder, office, district_office, leader, member, system_admin, security_admin, audit_admin]
  question: {zh: "登录不了、忘记密码怎么办？", en: "What do I do if I cannot sign in or have forgotten my password?"}
  answer:
    zh: 账号由系统管理员开通，没有自助注册。连续输错五次，这个登录名锁定15分钟；忘记密码请系统管理员重设。
    en: The system administrator opens accounts. You cannot register yourself. After five wrong passwords in a row, the username is locked for 15 minutes. If you forget your password, ask the system administrator to reset it.
  steps:
    - {zh: "在右上角自己的菜单里{Change password}；建议同时开启动态验证码。", en: "Open your own menu at the top right and choose {Change password}. It is a good idea to turn on one-time codes as well."}
    - {zh: "登录页上有企业微信、钉钉、飞书等按钮的，第一次用时输一次密码或登录码，绑定后就不用再输。在“{Other ways to sign in}”里可以解除。", en: "If the sign-in page offers WeCom, DingTalk, Feishu or another service, enter your password or sign-in code once to link it. You can unlink it under “{Other ways to sign in}”."}
    - {zh: "一段时间不操作会自动退出，正在填写的内容留作草稿。", en: "If you do nothing for a while, you are signed out automatically. What you were typing is saved as a draft."}

- code: languages
  pages: []
  posts: [secretary, recorder, office, district_office, leader, member]
  question: {zh: "怎么换语言、换深色或放大？", en: "How do I change the language, the colours or the text size?"}
  answer:
    zh: 右上角自己的菜单里有“简、繁、EN”和“跟随系统、浅色、深色”；没登录时在页脚。选过的语言跟着账号走。人名和组织名从不转换。
    en: Your own menu at the top right has 简, 繁 and EN for the language, and Auto, Light and Dark for the colours. If you are not signed in, they are at the bottom of the page. The language you choose is saved with your account. Names of people and organisations are never converted.
  steps:
    - {zh: "字小就点旁边的“{Large letters}”，或用浏览器放大（Ctrl 和加号），到两倍页面仍然完整。", en: "If the text is too small, press “{Large letters}” beside them, or zoom in with your browser (Ctrl and plus). The whole page still works at twice the size."}

- code: search
  pages: [/search/, /site-map/]
  posts: [secretary, office, district_office, leader]
  question: {zh: "搜索框能找什么、能问什么？", en: "What can the search box find and answer?"}
  answer:
    zh: 找组织和人，认汉字、拼音和首字母（hjsq）。也能直接问：“哪些支部是红灯”“写月报”。没看懂的词会标出来。
    en: It finds organisations and people by characters, pinyin or initials (hjsq). It also answers questions such as “Which branches have a red light?”, and names any word that it did not understand.
  steps:
    - {zh: "问数字也行：“各街道女党员占比”“4月到会率比上月”“今年收了多少党费”。", en: "You can also ask for a number, such as “Attendance rate by month”."}
    - {zh: "点“{Open in Statistics}”，可以调整、导出这张表。", en: "Press “{Open in Statistics}” to change or export the table."}
    - {zh: "按 Ctrl+K（苹果电脑 ⌘K）光标就进搜索框，用上下键选、回车打开。", en: "Press Ctrl+K (⌘K on a Mac) to go to the search box. Choose a result with the up and down arrow keys and press Enter to open it."}

- code: burden
  pages: []
  posts: [secretary, recorder, member]
  question: {zh: "这个系统不会要求我做什么？", en: "What will this system never ask me to do?"}
  answer:
    zh: 不打卡、不定位、不刷脸，不按登录和在线时间计分，不要求照片，不排名，夜间和节假日不发通知。报过的内容不会再要第二遍。
    en: It never requires check-ins, locations, face scans, photos or the same data twice. There are no rankings, no points for signing in or time online, and no messages at night or on holidays.
  steps:
    - {zh: "这些开关都在政策页上，默认关闭，打开必须登记依据文件和期限。", en: "The switches for these are on the policy page and are off by default. Turning one on requires a recorded document and an end date."}
    - {zh: "觉得哪张表重复、哪件事多余，直接提意见，有编号、有期限、有答复。", en: "Tell us about repeated forms or useless tasks. You get a number, a deadline and an answer."}

- code: mine
  pages: [/me/, /retention/]
  posts: [member, secretary]
  question: {zh: "我的积分、我的出席、谁能看我的信息？", en: "Where do I find my points, my attendance and who can see my data?"}
  answer:
    zh: "都在[/me/]，不常用的在“其他”里：每一分来自哪次活动，今年参加了几次，系统记着我什么，谁看过完整号码、理由是什么。"
    en: "It is all in [/me/] or its last row: which gathering each point came from, how many gatherings you attended this year, what the system stores about you, and who viewed your hidden numbers and why."
  steps:
    - {zh: "换了电话，点“{Change my number}”，保存后马上生效。", en: "If you have a new number, press “{Change my number}”. It applies as soon as you save."}
    - {zh: "发现记错了，找支部书记更正；积分不能手改，只能另记一笔更正，原来的也看得到。", en: "If something is wrong, ask your branch secretary to correct it. Nobody can edit points by hand. A correction is added as a new entry, and you can still see the original."}
