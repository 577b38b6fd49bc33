# Party dues. How these files are read: taizhang/web/help/topics.py
- code: dues
  pages: [/dues/]
  posts: [secretary, office, district_office]
  question: {zh: "党费如何核定、收缴和上缴？", en: "How are Party dues assessed, collected and passed on?"}
  answer:
    zh: 每年核定一次，从1月起执行；年内确需调整的，从领取新工资的当月起执行。系统不保存收入。每月勾选已交党员，过半数交清即完成本月任务。补交不超过六个月。确有困难的，由支部申请减免，上级党委批准。上缴的党费由接收方确认。登记有误的可撤回。
    en: "Dues are assessed once a year and apply from January. A change within the year applies from the month of the first new wage. The income is never stored. Each month, tick who paid; the duty is met once more than half have paid. Dues can be paid afterwards for six months. In hardship the branch asks for relief and the committee decides. The receiver confirms what is passed on. A mistake can be withdrawn."
  steps:
    - {zh: "支部在[/dues/]的“{Members}”中点击“{Assess dues}”；已有Excel表的，在党费首页点击“{Import a sheet of dues}”。", en: "In a branch, open “{Members}” in [/dues/] and press “{Assess dues}”. If you keep a spreadsheet, press “{Import a sheet of dues}” on the first page of dues."}
    - {zh: "收取党费后点击“{Tick who paid}”，取消勾选未交人员。", en: "After collecting, press “{Tick who paid}” and untick those who did not."}
    - {zh: "上缴后点击“{Remit dues}”，由接收的党建办点击“{Confirm receipt}”。年底在同一页下载公示表。", en: "When the money has been sent to the level above, press “{Remit dues}”. The receiving office presses “{Confirm receipt}”. At the end of the year, download the statement from the same page."}
- code: dues-spending
  pages: [/dues/]
  posts: [secretary, office, district_office]
  question: {zh: "党费支出和期初结存如何登记？", en: "How do I record expenses and the opening balance of dues?"}
  answer:
    zh: 党委启用时登记一次实际结存，以后逐年结转。党费经集体讨论，限用于五项规定用途；待上缴的党费不能动用，支部只能使用返还的党费。结存不能为负数。补助对象仅本级党费管理人员可查看，不登记困难原因。登记有误的，撤回后点击“{Correct and record again}”。
    en: "A committee enters its real balance once; it is then brought forward. Dues are spent for five purposes, after a collective decision. What is still to remit cannot be used, so a branch spends only what was returned. The balance is never negative. Only the keepers of the account see a grant's recipient, and no cause is recorded. To correct an expense, withdraw it and press “{Correct and record again}”."
  steps:
    - {zh: "在[/dues/]的“{Use of dues}”中点击“{Enter the opening balance}”。", en: "Open “{Use of dues}” in [/dues/] and press “{Enter the opening balance}”."}
    - {zh: "支出后点击“{Record an expense}”，填写用途、金额、会议日期和凭证号。", en: "After paying, press “{Record an expense}”, and enter the purpose, the amount, the day of the meeting and the voucher."}
- code: dues-credit
  pages: [/dues/]
  posts: [secretary]
  question: {zh: "党员多交的党费如何处理？", en: "What happens to dues that a member paid too much?"}
  answer:
    zh: 多交部分先抵交未交月份，余额自动抵交以后月份，跨年度或转至其他支部仍然有效。余额也可退还，党员去世的由最后所在支部退还。退还金额从待上缴党费中扣除，退还有误的可撤回。
    en: "An overpayment first settles open months. The rest is a credit that settles the coming months, also in the next year and in another branch. It can be refunded instead; after a death, the last branch does so. A refund lowers what the branch has to pass on, and a mistaken one can be withdrawn."
  steps:
    - {zh: "在[/dues/]点击“{Members}”，再点击“{Refund the credit}”。", en: "In [/dues/], press “{Members}”, then “{Refund the credit}”."}
- code: dues-ledger
  pages: []
  posts: [secretary, office, district_office]
  question: {zh: "如何打印党费收缴台账？", en: "Where do I print the ledger of dues for an inspection?"}
  answer:
    zh: 收缴台账列出每名党员全年各月的交纳金额，含年内转入、转出和去世的党员。1月补交的12月党费计入12月，表下列明与当年实收的差额。个人明细仅本支部党费收缴人员可查看，上级仅可查看各支部合计。
    en: "The ledger shows what each member paid for each month of a year, including those who came, left or died. December's dues stand under December even if they were paid in January, and the difference from the year's takings is shown below. Only those who collect a branch's dues see each member; offices see the sums of branches."
  steps:
    - {zh: "在[/dues/]点击“{Dues ledger}”，选择年度，再点击“{Print}”。", en: "In [/dues/], press “{Dues ledger}”, choose the year and press “{Print}”."}
- code: own-dues
  pages: [/dues/mine/, /dues/bands/]
  posts: [member]
  question: {zh: "我每月应交多少党费？如何计算？", en: "How much are my dues, and how are they calculated?"}
  answer:
    zh: 按计算基数所在档次的比例计算，每月一般不超过1000元。基数不含个税、五险一金、年金、补贴和不定期奖金；离退休党员按基本养老金计算。农民、学生和困难党员另有标准。基数可自行填写，系统仅保存档次和金额，仅本人和本支部党费收缴人员可查看。
    en: "Your band's rate applies to your whole base, generally up to 1,000 yuan a month. The base leaves out tax, insurances, the housing fund, annuities, allowances and irregular bonuses; for the retired it is the basic pension. Farmers, students and those on welfare have their own bands. Only the band and the amount are stored, and only you and those who collect your branch's dues see them."
  steps:
    - {zh: "在[/me/]点击“{Party dues}”；已核定过的，再展开“{Change or correct the dues}”。", en: "In [/me/], press “{Party dues}”. If your dues are already assessed, open “{Change or correct the dues}”."}
    - {zh: "填写收入，点击“{Calculate dues}”核对金额，再点击“{Save}”。", en: "Enter your income, press “{Calculate dues}” to see the sum, then “{Save}”."}
