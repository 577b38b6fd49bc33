# Political birthdays and the meetings of committees. How these files are read: taizhang/web/help/topics.py
- code: birthdays
  pages: [/birthdays/, /birthdays/cards/, /me/birthday/]
  posts: [secretary, recorder, office]
  question: {zh: "这个月谁过政治生日，怎么记？", en: "Whose political birthday is it this month, and how is it recorded?"}
  answer:
    zh: 政治生日是入党纪念日，可以在主题党日集体过，每人一年只计一次。2月29日入党的，平年在2月28日过；预备党员转正后开始过；没有登记入党时间的，先在党员页面补上。
    en: "A political birthday is the anniversary of a member's admission. It can be held together at a theme day, and counts once a year for each member. 29 February is observed on the 28th in a common year. Members on probation have none yet. If the day of admission is missing, add it on the member's page."
  steps:
    - {zh: "在[/birthdays/]查看本月名单，点“{Birthday cards}”打印贺卡。", en: "See the month's names in [/birthdays/], and press “{Birthday cards}” to print cards."}
    - {zh: "过完后点“{Record a political birthday}”，本月还没过的党员已经选好。", en: "Afterwards press “{Record a political birthday}”. Those of the month who have not had it are already selected."}
- code: committees
  pages: [/committees/, /committees/new/, /committees/decisions/]
  posts: [office, district_office]
  question: {zh: "常委会、领导小组会议定的事，怎么跟踪到办结？", en: "How are the decisions of a committee followed until they are done?"}
  answer:
    zh: 每次会议只登记一次，按类别和年度自动编号。议定事项写明责任单位和期限，就成为该单位的任务，由它办结；没有办结的自动列入同类会议的下次议程。议程和纪要可以下载为Word或PDF。
    en: "A meeting is entered once, and numbered within its series and year. A decision names who carries it out and by when, and becomes a duty that this organisation closes. What is still open goes onto the next agenda of the series. Agenda and minutes can be downloaded for Word or as PDF."
  steps:
    - {zh: "在[/registers/]打开党建会议台账，点“{Agenda, minutes and decisions}”，再点“{Plan a meeting}”。", en: "In [/registers/], open the register of meetings, follow “{Agenda, minutes and decisions}” and press “{Plan a meeting}”."}
    - {zh: "会后点“{It was held}”，填写会议内容，逐条登记议定事项。", en: "Afterwards press “{It was held}”, write the minutes and enter each decision."}
