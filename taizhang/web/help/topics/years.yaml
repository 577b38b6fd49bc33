# The turn of the year.
- code: year-end
  pages: [/year-end/, /archives/]
  posts: [office, district_office]
  question: {zh: "年底要做什么？到期的台账怎么接着用？", en: "What must be done at the end of a year, and how does a register go on?"}
  answer:
    zh: "都在[/year-end/]。12月1日起首页会提醒，办完为止。上半页是年底到期的台账和规则，下半页是审核、考核、定案、报告、归档各步的进展。晚了也能办，其他月份搜“年终”就能找到。"
    en: "It is all in [/year-end/]. The home page offers it from 1 December until you have finished. The top lists the registers and rules that end; the bottom shows how far reviewing, assessing, locking, reporting and archiving have come. It can be done late, and the search box finds it all year."
  steps:
    - {zh: "逐项决定延续、重新开始还是“{Let the list end}”；其余的点“{Continue all the rest}”。选错了可以“{Undo}”。", en: "Continue each register, begin it afresh, or press “{Let the list end}”. Then press “{Continue all the rest}”. A mistake can be corrected with “{Undo}”."}
    - {zh: "新年后按顺序办各步，考核最好等宽限期满；用不着的点“{Leave this step out}”。", en: "In the new year, take the steps in order, and assess once the grace has ended. Press “{Leave this step out}” for one that you do not need."}
    - {zh: "没有年度考核方案也能定案。定案后，上年没完成的任务不再影响支部的灯。", en: "A year can be locked without a yearly scheme. Its missed duties then no longer count towards a branch's light."}
    - {zh: "归档也可以在组织的“打印件”页点“{Archive of the year}”，再点“{Make the archive}”；7天内可下载。", en: "To archive, you can also press “{Archive of the year}” among an organisation's printouts, then “{Make the archive}”. It can be downloaded for seven days."}

- code: branch-year-end
  pages: []
  posts: [secretary]
  question: {zh: "支部年底要做什么？", en: "What does a branch do at the end of the year?"}
  answer:
    zh: 新一年的任务会自动下达，名册不用重填。上级办理年度定案以前，把上年漏记的活动补上。
    en: "The duties of the new year are issued automatically, and the roster stays as it is. Record the gatherings that are still missing before the office locks the year."
  steps:
    - {zh: "办完民主评议，在[/appraisals/]登记结果。", en: "After the appraisal of members, enter its results in [/appraisals/]."}
    - {zh: "在[/dues/]下载公示表；新年点“{Assess dues}”。", en: "Download the statement in [/dues/]. In the new year, press “{Assess dues}”."}
    - {zh: "在[/scores/]核对得分，不对的在异议期内提出。", en: "Check the score in [/scores/], and object in time if it is wrong."}
    - {zh: "在支部的“打印件”页点“{Archive of the year}”，下载全年的材料。", en: "On the branch's page of printed papers, press “{Archive of the year}” to download the papers of the whole year."}

- code: own-year
  pages: []
  posts: [member]
  question: {zh: "年底我要核对什么？", en: "What should I check at the end of the year?"}
  answer:
    zh: 在[/me/]核对今年的学时、党费和积分，不对的找支部书记更正。民主评议的结果公布后也在那里，其他党员看不到。
    en: "In [/me/], check this year's study hours, dues and points, and ask your branch secretary to correct what is wrong. The result of your appraisal appears there once it is announced. Other members cannot see it."
