access_accounts:
  zh-hans:
    账号: [姓名, 登录名, 状态, 最近登录, 公民身份号码]
  en:
    Accounts: [Name, Signs in as, State, Last signed in, Identity number, Username]
access_audit:
  zh-hans:
    审计日志: [序号, 时间, 何人, 何事, 对象, 渠道, 哈希值]
  en:
    Audit trail: [No., When, Who, What, On what, Through, Hash]
access_grants:
  zh-hans:
    授权: [人员, 角色, 组织, 范围, 生效日, 终止日, 状态, 授予人]
  en:
    Grants: [Person, Role, Organisation, Reach, Holds from, Holds until, State, Given by]
appraisal:grades:
  zh-hans:
    党员等次: [姓名, 评议年度, 自评, 互评意见, 评定等次]
  en:
    Grades of members: [Name of the member, Year appraised, Self-appraisal, What the others said, The meeting's grade]
appraisal:list:
  zh-hans:
    民主评议党员: [组织, 评议年度, 日期, 参评, 优秀, 合格, 基本合格, 不合格, 办理情况]
  en:
    Appraisal of members: [Organisation, Year appraised, Day, Took part, excellent, qualified, basically qualified, unqualified, Progress]
appraisal:rounds:
  zh-hans:
    党员积分考核: [组织, 时间, 计分人数, 平均得分, 办理情况]
  en:
    Scores of members: [Organisation, Period, Members scored, Average score, Progress]
appraisal:talks:
  zh-hans:
    谈心谈话: [姓名, 组织, 最近一次谈话, 今年]
  en:
    Talks with members: [Name of the member, Organisation, Last talk, This year]
assignments:assignment:
  zh-hans:
    交办事项: [组织, 状态, 办理情况, 办结日期, 联系人]
  en:
    Assignments: [Organisation, State, Action taken, Completed on, Contact]
assignments:list:
  zh-hans:
    交办事项: [交办内容, 来源, 交办单位, 承办单位, 完成时限, 已办结单位, 承办单位数, 状态]
  en:
    Assignments: [What is to be done, Origin, Assigned by, Who is to do it, Deadline, Organisations that are done, Organisations asked, State]
birthdays:members:
  zh-hans:
    政治生日: [姓名, 组织, 政治生日, 入党周年, 集体过的日期, 说明]
  en:
    Political birthdays: [Name, Organisation, Political birthday, Anniversary, Held together on, Good to know]
burden:
  zh-hans:
    减负: [组织, 组织类型, 分钟数, 手填项数, 代填项数, 报表数, 通知, 交办事项]
  en:
    Burden: [Organisation, Kind, Minutes, Inputs typed, Inputs saved, Forms, Circulars, Assignments]
burden_issuers:
  zh-hans:
    谁在要材料: [制发单位, 下发报表, 通知, 实测分钟, 待填预计分钟, 阅读分钟数, 合计分钟]
  en:
    Who asks: [Issued by, Forms sent, Circulars, Measured minutes, 'Still waiting, as reckoned', Minutes of reading, Minutes of all together, Estimated minutes still to come, Reading minutes, Total minutes]
cases:
  zh-hans:
    诉求: [编号, 类别, 反映事项, 涉及组织, 提交人, 答复单位, 答复期限, 状态, 是否有帮助]
  en:
    Cases: [Number of the case, Kind of case, What it is about, Which organisation, From, Answering office, Answer due, State, 'Did it help?', Case number, Matter reported]
cases_handed_on:
  zh-hans:
    已转办的诉求: [编号, 类别, 答复单位, 转办日期, 答复期限, 状态]
  en:
    Cases handed on: [Number of the case, Kind of case, Answering office, Handed on, Answer due, State, Case number]
committees:meetings:
  zh-hans:
    党建会议: [会议名称, 会议议题, 组织, 日期, 状态, 决议, 未办结]
  en:
    Committee meetings: [Meeting, Subject of the meeting, Organisation, Day, State, Decisions, Not done yet]
committees:resolutions:
  zh-hans:
    议定事项: [决议事项, 会议名称, 责任单位和人员, 完成时限, 状态]
  en:
    Decisions of committees: [Decision, Meeting, Responsible, Deadline, State]
dues:collections:
  zh-hans:
    收缴记录: [交款日期, 类别, 交纳人数, 金额（元）, 活动, 记录人, 状态]
  en:
    Payments received: [Day of payment, Kind, Members who paid, 'Amount, in yuan', Gathering, Recorded by, Status]
dues:ledger:
  zh-hans:
    2018年党费收缴台账: [组织, 姓名, 一月, 二月, 三月, 四月, 五月, 六月, 七月, 八月, 九月, 十月, 十一月, 十二月, 1至12月党费合计, 减：在其他年度收到的, 加：本年收到的其他年度党费, 加：自愿多交, 减：退还党员, 本年实收党员党费, 尚欠, 备注]
  en:
    Ledger of dues for 2018: [Organisation, Name, Jan, Feb, Mar, Apr, May, Jun, Jul, Aug, Sep, Oct, Nov, Dec, Paid for the twelve months, 'Less: received in another year', 'Plus: received for months of other years', 'Plus: voluntary payments', 'Less: refunded to members', Received from members in the year, Still owed, Remarks]
dues:members:
  zh-hans:
    汇金一支部 党费: [姓名, 档次, 本月应交（元）, 状态]
  en:
    汇金一支部 Party dues: [Name, Band of dues, 'This month, in yuan', Status]
dues:payments:
  zh-hans:
    党员交纳明细: [姓名, 所交月份, 金额（元）, 交款日期, 记录人, 状态]
  en:
    Payments of members: [Name, Paid for, 'Amount, in yuan', Day of payment, Recorded by, Status]
dues:reliefs:
  zh-hans:
    减免: [姓名, 党支部, 减免月份, 减免后每月交纳（元）, 理由, 状态]
  en:
    Relief: [Name, Branch, Months of relief, 'Still to pay each month, in yuan', Reason, Status]
dues:remittances:
  zh-hans:
    上缴与返还: [交款日期, 类别, 交款方, 接收方, 金额（元）, 其中上缴中央, 记录人, 状态]
  en:
    Passed on and returned: [Day of payment, Kind, Paid by, Paid to, 'Amount, in yuan', Of it for the Central Committee, Recorded by, Status]
dues:statement:
  zh-hans:
    二七区委 2018 党费: [组织, 上年结转, 党员按月交纳, 党员自愿多交, 收到下级上缴, 收到上级返还, 已上缴, 已返还下级, 结存, 退还党员]
  en:
    二七区委 2018 Party dues: [Organisation, Brought forward from last year, Monthly dues paid by members, Voluntary payments, Received from below, Returned from above, Passed on upwards, Returned to those below, Balance held, Refunded to members]
duties:list:
  zh-hans:
    任务: [组织, 任务, 所属时段, 到期日, 状态]
  en:
    Duties: [Organisation, Duty, For the period, Due on, State]
duties:list, optional columns:
  zh-hans:
    任务: [组织, 宽限至, 结账日, 书记, 记录, 活动日期, 入账时间]
  en:
    Duties: [Organisation, Grace until, Books close on, Secretary, Record, Held on, Learnt of]
elections:terms:
  zh-hans:
    换届选举: [组织, 组织类型, 最近换届日期, 届满日期, 选举日期, 办理情况]
  en:
    Elections: [Organisation, Kind, Last election, Term ends, Day of the election, Progress]
exams:bank:
  zh-hans:
    题库: [序号, 题型, 题目, 选项A, 选项B, 选项C, 选项D, 正确答案, 解析, 依据, 条款, 章节, 有效期至, 审核人, 模型编写]
  en:
    题库: [序号, 题型, 题目, 选项A, 选项B, 选项C, 选项D, 正确答案, 解析, 依据, 条款, 章节, 有效期至, 审核人, 模型编写]
exams:bank_template:
  zh-hans:
    题库: [序号, 题型, 题目, 选项A, 选项B, 选项C, 选项D, 正确答案, 解析, 依据, 条款, 章节, 有效期至, 审核人, 模型编写]
  en:
    Question bank: [序号, 题型, 题目, 选项A, 选项B, 选项C, 选项D, 正确答案, 解析, 依据, 条款, 章节, 有效期至, 审核人, 模型编写]
exams:banks:
  zh-hans:
    题库: [题库名称, 组织, 可用试题, 其中未审核]
  en:
    Question banks: [Name of the bank, Organisation, Questions in use, Of them not checked]
exams:exams:
  zh-hans:
    微考场: [考试名称, 考试类型, 组织, 开始日, 最后一日, 参加情况]
  en:
    Exams: [Name of the exam, Held as, Organisation, First day, Last day, Taking part]
exams:papers:
  zh-hans:
    试卷: [试卷名称, 组织, 题库, 题数, 满分, 组卷时间]
  en:
    Exam papers: [Title of the paper, Organisation, Question bank, Number of questions, Full marks, Made on]
exams:roll:
  zh-hans:
    某: [姓名, 党支部, 参加情况]
  en:
    某: [Name, Branch, Taking part]
exchange_export:
  zh-hans:
    党员名册: [姓名, 公民身份号码, 性别, 民族, 出生日期, 学历, 人员类别, 所在党支部, 党支部代码, 入党日期, 转正日期, 工作岗位, 手机号码, 家庭住址, 党籍状态, 是否失联, 失联日期, 是否流动, 外出流向, 外出日期, 减员日期, 籍贯]
    党组织: [党组织全称, 党组织书记, 党组织联系人, 联系电话, 组织类别, 党组织所在单位情况, 单位名称, 单位类别, 单位建立党组织情况, 单位代码]
    说明: [未保存项目, 原因]
  en:
    党员名册: [姓名, 公民身份号码, 性别, 民族, 出生日期, 学历, 人员类别, 所在党支部, 党支部代码, 入党日期, 转正日期, 工作岗位, 手机号码, 家庭住址, 党籍状态, 是否失联, 失联日期, 是否流动, 外出流向, 外出日期, 减员日期, 籍贯]
    党组织: [党组织全称, 党组织书记, 党组织联系人, 联系电话, 组织类别, 党组织所在单位情况, 单位名称, 单位类别, 单位建立党组织情况, 单位代码]
    说明: [Not held, Why not]
experts:consultations:
  zh-hans:
    专家会诊: [问题, 组织, 申请日期, 涉及的制度, 专家, 办理情况]
  en:
    Expert consultations: [Problem, Organisation, Asked on, Institutions concerned, Expert, How it stands, Progress]
figures:rows:
  zh-hans:
    这个数的依据: [记录, 组织, 日期]
  en:
    What the number rests on: [Record, Organisation, Day]
filling:example:
  zh-hans:
    Sheet1: [基层党支部党员情况统计表]
  en:
    Sheet1: [基层党支部党员情况统计表]
filling:list:
  zh-hans:
    报表清单: [报表, 制发单位, 依据文件, 频次, 填报单位, 手填字段, 自动带出, 有效期至, 状态]
  en:
    Forms: [Form, Issued by, Ground, How often, Who is asked, Typed, Filled by itself, Expires on, State, Who fills in the form, Filled in automatically]
findings:findings:
  zh-hans:
    整改台账: [编号, 存在问题, 组织, 问题来源, 发现日期, 发现人, 对应条款, 问题类别, 严重程度, 检查单位, 整改措施, 整改责任人, 帮扶人, 整改期限, 整改进展, 佐证, 送验日期, 验收人, 验收意见, 销号日期, 回头看, 反弹后的新问题, 最近文书, 扣分, 状态]
  en:
    Ledger of rectifications: [Number, What is wrong, Organisation, How it came to light, Seen on, Seen by, What is not kept, In which way, Weight, Office, What will be done, Who answers for it, Who helps, Until, How it goes, Files, Handed in on, Accepted by, What was found when accepting, Closed on, Re-check, Came back as, Latest letter, Points taken off, State, Source of the finding, Planned corrections, Person responsible for the correction, Acceptance comments]
form_answers:
  zh-hans:
    表: [组织, 状态, 填报时间, 联系人]
  en:
    表: [Organisation, State, Handed in, Contact person]
form_copy_file:
  zh-hans:
    报表: [组织]
  en:
    报表: [组织]
form_new:
  zh-hans:
    报表清单: [报表, 制发单位, 依据文件, 频次, 填报单位, 手填字段, 自动带出, 有效期至, 状态]
  en:
    Forms: [Form, Issued by, Ground, How often, Who is asked, Typed, Filled by itself, Expires on, State, Who fills in the form, Filled in automatically]
form_summary:
  zh-hans:
    报表: [组织]
  en:
    报表: [组织]
forms:
  zh-hans:
    报表清单: [报表, 制发单位, 依据文件, 频次, 填报单位, 手填字段, 自动带出, 有效期至, 状态]
  en:
    Forms: [Form, Issued by, Ground, How often, Who is asked, Typed, Filled by itself, Expires on, State, Who fills in the form, Filled in automatically]
forms_filling:
  zh-hans:
    报表清单: [报表, 制发单位, 依据文件, 频次, 填报单位, 手填字段, 自动带出, 有效期至, 状态]
  en:
    Forms: [Form, Issued by, Ground, How often, Who is asked, Typed, Filled by itself, Expires on, State, Who fills in the form, Filled in automatically]
imports:
  zh-hans:
    导入: [文件, 类别, 状态, 新增, 变更, 未变, 错误, 上传人, 上传时间]
  en:
    Imports: [File, Kind of file, State, Rows added, Rows changed, Rows unchanged, Faults found, Offered by, Offered on]
imports_corrections:
  zh-hans:
    党员名册: [姓名, 公民身份号码, 性别, 民族, 出生日期, 学历, 人员类别, 所在党支部, 入党日期, 转正日期, 工作岗位, 手机号码, 固定电话, 家庭住址, 党籍状态, 是否失联, 失联日期, 是否流动, 外出流向, 党小组, 党支部代码, 外出日期, 转入日期, 减员日期, 所在村社区, 所在乡镇街道, 党内职务, 籍贯, 错误说明, 原行号]
  en:
    党员名册: [姓名, 公民身份号码, 性别, 民族, 出生日期, 学历, 人员类别, 所在党支部, 入党日期, 转正日期, 工作岗位, 手机号码, 固定电话, 家庭住址, 党籍状态, 是否失联, 失联日期, 是否流动, 外出流向, 党小组, 党支部代码, 外出日期, 转入日期, 减员日期, 所在村社区, 所在乡镇街道, 党内职务, 籍贯, 错误说明, 原行号]
imports_template:
  zh-hans:
    党员名册: [姓名, 公民身份号码, 性别, 民族, 出生日期, 学历, 人员类别, 所在党支部, 入党日期, 转正日期, 工作岗位, 手机号码, 固定电话, 家庭住址, 党籍状态, 是否失联, 失联日期, 是否流动, 外出流向, 党小组, 党支部代码, 转入日期, 籍贯]
    填写说明: [姓名, 公民身份号码, 性别, 民族, 出生日期, 学历, 人员类别, 所在党支部, 入党日期, 转正日期, 工作岗位, 手机号码, 固定电话, 家庭住址, 党籍状态, 是否失联, 失联日期, 是否流动, 外出流向, 党小组, 党支部代码, 转入日期, 籍贯]
  en:
    党员名册: [姓名, 公民身份号码, 性别, 民族, 出生日期, 学历, 人员类别, 所在党支部, 入党日期, 转正日期, 工作岗位, 手机号码, 固定电话, 家庭住址, 党籍状态, 是否失联, 失联日期, 是否流动, 外出流向, 党小组, 党支部代码, 转入日期, 籍贯]
    填写说明: [姓名, 公民身份号码, 性别, 民族, 出生日期, 学历, 人员类别, 所在党支部, 入党日期, 转正日期, 工作岗位, 手机号码, 固定电话, 家庭住址, 党籍状态, 是否失联, 失联日期, 是否流动, 外出流向, 党小组, 党支部代码, 转入日期, 籍贯]
imports_template of organization:
  zh-hans:
    党组织一览表: [党组织全称, 简称, 党组织代码, 上级党组织, 组织类别, 成立日期, 党组织书记, 书记电话, 副书记, 委员, 党组织联系人]
    填写说明: [党组织全称, 简称, 党组织代码, 上级党组织, 组织类别, 成立日期, 党组织书记, 书记电话, 副书记, 委员, 党组织联系人]
  en:
    党组织一览表: [党组织全称, 简称, 党组织代码, 上级党组织, 组织类别, 成立日期, 党组织书记, 书记电话, 副书记, 委员, 党组织联系人]
    填写说明: [党组织全称, 简称, 党组织代码, 上级党组织, 组织类别, 成立日期, 党组织书记, 书记电话, 副书记, 委员, 党组织联系人]
imports_template of post:
  zh-hans:
    党组织书记名册: [党组织, 姓名, 党内职务, 手机号码, 公民身份号码, 任职日期]
    填写说明: [党组织, 姓名, 党内职务, 手机号码, 公民身份号码, 任职日期]
  en:
    党组织书记名册: [党组织, 姓名, 党内职务, 手机号码, 公民身份号码, 任职日期]
    填写说明: [党组织, 姓名, 党内职务, 手机号码, 公民身份号码, 任职日期]
indicators:rows:
  zh-hans:
    党员数: [记录, 组织]
  en:
    Number of members: [Record, Organisation]
indicators:table:
  zh-hans:
    党员数: [组织, 党员数（人）]
  en:
    Number of members: [Organisation, Number of members (people)]
inspections:plans:
  zh-hans:
    检查计划: [检查内容, 检查单位, 年度, 依据, 到访, 走访]
  en:
    Plans of visits: [What is inspected, Office, Year, Ground, Visits]
inspections:visits:
  zh-hans:
    到访: [到访组织, 日期, 检查单位, 事由, 检查人员, 状态, 走访组织]
  en:
    Visits: [To, Day, By, What for, Who comes, State]
inspections:visits, optional columns:
  zh-hans:
    到访: [到访组织, 检查结果, 走访组织]
  en:
    Visits: [To, Result]
keys:all:
  zh-hans:
    程序密钥: [人员, 程序, 可做的事, 限定组织, 最后一日, 最近使用, 状态]
  en:
    Keys of programs: [Person, Program, What it may do, Only for, Last day, Last used, State, What it can do]
learning:course:
  zh-hans:
    某: [姓名, 党支部, 报名情况, 到场场次]
  en:
    某: [Name of the member, Branch, Answer, Sessions attended]
learning:courses:
  zh-hans:
    培训班: [培训名称, 第一场, 办班单位, 地点, 已报名, 名额]
  en:
    Courses: [Name of the course, First session, Organiser of the course, Venue, Places taken, Number of places]
learning:hours:
  zh-hans:
    二七区委的学时: [组织, 应学人数, 已达到人数, 人均学时, 不作要求人数]
  en:
    Hours of study： 二七区委: [Organisation, Members who owe hours, Have reached them, Average hours, Members exempt]
learning:hours for secretary:
  zh-hans:
    汇金一支部的学时: [姓名, 学时, 全年应学, 状态, 还需参加的培训]
  en:
    Hours of study： 汇金一支部: [Name of the member, Hours, Hours of the year, State, Courses still to take]
learning:member_hours:
  zh-hans:
    某HJ1的2018年学时: [日期, 学习内容, 学习形式, 起止时间, 学时, 提示]
  en:
    Hours of 某HJ1 in 2018: [Day, What was studied, Form, Time, Hours, Note]
learning:own_hours:
  zh-hans:
    孙丽的2018年学时: [日期, 学习内容, 学习形式, 起止时间, 学时, 提示]
  en:
    Hours of 孙丽 in 2018: [Day, What was studied, Form, Time, Hours, Note]
ledger:ledger:
  zh-hans:
    二七区委台账-2018-05-18: [组织, 制度, 周期, 到期日, 状态, 记录, 活动日期, 入账时间]
  en:
    二七区委Ledger-2018-05-18: [Organisation, Institution, Period, Due, State, Record, Held on, Learnt of]
ledger:me:
  zh-hans:
    我的台账: [记录, 日期, 到会情况, 状态]
  en:
    My ledger: [Record, Day, Presence, State]
ledger:organization:
  zh-hans:
    二七区委台账-2018-05-18: [组织, 制度, 周期, 到期日, 状态, 记录, 活动日期, 入账时间]
  en:
    二七区委Ledger-2018-05-18: [Organisation, Institution, Period, Due, State, Record, Held on, Learnt of]
ledger:person:
  zh-hans:
    某410103 · 台账: [记录, 日期, 到会情况, 状态]
  en:
    某410103 · Ledger: [Record, Day, Presence, State]
ledger:table:
  zh-hans:
    二七区委 · 主题党日 · 2018年: [组织关系, 组织, 1月, 2月, 3月, 4月, 5月, 6月, 7月, 8月, 9月, 10月, 11月, 12月]
  en:
    二七区委 · Theme day · 2018: [Belongs to, Organisation, Jan, Feb, Mar, Apr, May, Jun, Jul, Aug, Sep, Oct, Nov, Dec]
ledger:table of a month:
  zh-hans:
    二七区委 · 全部制度 · 2018年5月: [组织关系, 组织, 支委会, 主题党日, 双重组织生活, 党费收缴]
  en:
    二七区委 · All requirements · May 2: [Belongs to, Organisation, Committee, Theme day, Double life, Dues]
ledger:workbook:
  zh-hans:
    二七区委台账-2018-05-18: [组织, 制度, 周期, 到期日, 状态, 记录, 活动日期, 入账时间]
  en:
    二七区委Ledger-2018-05-18: [Organisation, Institution, Period, Due, State, Record, Held on, Learnt of]
me:attendances:
  zh-hans:
    我的活动: [日期, 活动, 制度, 到会情况, 理由, 状态]
  en:
    My gatherings: [Day, Gathering, Institutions, Presence, Reason, State]
me:export:
  zh-hans:
    党员信息: [项目, 内容]
    组织关系: [组织, 人员类别, 自, 至, 情形]
    职务: [组织, 职务, 自, 至]
    可不参加: [情形, 批准人, 自, 至]
    我的活动: [日期, 活动, 到会情况, 理由]
    已请假: [日期, 理由]
    记录中提到: [日期, 活动, 事由]
    专项台账: [台账, 编号, 自]
    志愿服务时数: [日期, 服务站, 开始时间, 结束时间]
    积分: [日期, 规定, 积分]
    我的诉求: [编号, 反映事项, 正文, 状态]
    角色: [角色, 组织, 自, 至]
    接收地址与常用筛选: [名称, 内容]
    查看记录: [时间, 何人, 何事, 理由]
    民主评议党员: [评议年度, 自评, 互评意见, 评定等次]
    等次更正记录: [日期, 原等次, 正确的等次, 理由]
    评分: [时间, 取数, 得分, 满分, 理由, 姓名]
    我的积分考核: [时间, 得分, 异议, 理由]
    加密的谈话内容: [日期, 谈话人, 谈话对象]
    党费: [类别, 日期, 详情, 金额（元）, 记录人, 撤回人]
    换届选举: [选举日期, 事项, 详情]
    微考场: [考试, 日期, 题目, 作答内容, 得分]
    培训邀请名单: [日期, 培训名称, 报名情况]
    到场场次: [日期, 培训名称, 起止时间]
    送学上门: [日期, 学习内容, 起止时间, 送学人, 提示]
    其他登录方式: [名称, 绑定日期, 最近使用]
  en:
    In the register: [Item, Value]
    Memberships: [Organisation, Standing, Since, Until, Ground]
    Posts: [Organisation, Post, Since, Until]
    Exemptions: [Ground, Approved by, Since, Until]
    My gatherings: [Day, Gathering, Presence, Reason]
    Leave asked for: [Day, Reason]
    Mentioned in records: [Day, Gathering, For what]
    Registers: [Register, Number, Since]
    Volunteer hours: [Day, Station, From, Until]
    Points: [Day, Rule, Points]
    My cases: [Case number, Matter reported, Text, State]
    Roles: [Role, Organisation, Since, Until]
    Wishes: [Name, Value]
    Looks: [When, Who, What, Reason]
    Appraisal of members: [Year appraised, Self-appraisal, What the others said, The meeting's grade]
    Corrected grades: [Day, Earlier grade, Correct grade, Reason]
    Marks given: [Period, Measure, Score, Out of, Reason, Name of the person]
    My score: [Period, Score, Objection, Reason]
    Sealed notes of talks: [Day, Who led the talk, With whom]
    Party dues: [Kind, Day, Details, 'Amount, in yuan', Recorded by, Withdrawn by]
    Elections: [Day of the election, Part in the election, Details]
    Exams: [Exam, Day, Exam question, Answer given, Marks earned]
    Invitations to courses: [Day, Name of the course, Answer]
    Sessions attended: [Day, Name of the course, Time]
    Lesson at home: [Day, What was studied, Time, Who visited, Note]
    Other ways to sign in: [Name, Linked on, Last used]
my_cases:
  zh-hans:
    我的诉求: [编号, 类别, 反映事项, 提交时间, 答复期限, 状态]
  en:
    My cases: [Number of the case, Kind of case, What it is about, Filed, Answer due, State, Case number, Matter reported]
notices:circulars:
  zh-hans:
    通知: [标题, 编号, 印发单位, 人员, 阅读分钟数, 印发时间]
  en:
    Circulars: [Title, Number, Issued by, People, Minutes of reading, Sent, Reading minutes]
notices:inbox:
  zh-hans:
    消息: [消息, 种类, 时间]
  en:
    Notices: [Notice, Kind, When]
oddities:oddities:
  zh-hans:
    待核情况: [组织, 日期, 情况, 文字说明, 办理进度, 已说明]
  en:
    Oddities: [Organisation, Day, What was noticed, In words, Where it stands, Explained, What was observed, Status]
organizations:
  zh-hans:
    组织: [名称, 代码, 上级组织, 组织类型, 类别, 党员, 书记, 亮灯, 本月, 党建办]
  en:
    Organisations: [Name, Code, Under, Kind, Category, Members, Secretary, Light, This month, Office]
packs:list:
  zh-hans:
    规则包: [规则包, 版本, 有效期, 状态, 发布, 发布时间, 制度标准]
  en:
    Rule packs: [Pack, Version, Rules, State, Published by, Published]
packs:trial:
  zh-hans:
    试算结果: [组织, 组织类型, 现行得分, 按草稿, 现行等次, 按草稿等次, 原因]
  en:
    What would change: [Organisation, Kind, Mark today, By the draft, Grade today, Grade by the draft, Why, Under the draft, Grade under the draft]
paper:sheets:
  zh-hans:
    01 主题党日: [institution L05, 主题党日, when, 日期, place, 地点, led, 主持人, topic 1, 议题1, topic 2, 议题2, topic 3, 议题3, topic 4, 议题4, guests, 列席人员, decision 1, '1', decision 2, '2', decision 3, '3', decision 4, '4', theme, 活动主题, minutes, 会议记录, signed, 主持人（签字）：]
  en:
    01 Theme day: [institution L05, Theme day, when, Day, place, Place, led, Chair, topic 1, Topic 1, topic 2, Topic 2, topic 3, Topic 3, topic 4, Topic 4, guests, Guests, decision 1, '1', decision 2, '2', decision 3, '3', decision 4, '4', theme, Theme of the gathering, minutes, Minutes, signed, 'Chair (signature):']
people:
  zh-hans:
    人员: [姓名, 性别, 年龄, 人员类别, 组织, 职务, 入党日期, 标记, 公民身份号码, 电话]
  en:
    People: [Name of the member, Sex, Age, Standing, Organisation, Posts, Joined on, Marks, Identity number, Telephone]
people of the branch:
  zh-hans:
    本支部党员: [姓名, 组织, 职务, 标记, 今年应到, 今年到会, 请假, 最近一次谈话, 党费, 今年学时, 生日, 电话]
  en:
    Members of our branch: [Name of the member, Organisation, Posts, Marks, Expected this year, Came this year, On leave, Last talk, Party dues, Hours this year, Day of birth, Telephone]
people_disclosure:
  zh-hans:
    人员: [姓名, 性别, 年龄, 人员类别, 组织, 职务, 入党日期, 标记, 公民身份号码, 电话]
  en:
    People: [Name of the member, Sex, Age, Standing, Organisation, Posts, Joined on, Marks, Identity number, Telephone]
people_former:
  zh-hans:
    已减员人员: [姓名, 减员原因, 减员日期, 原所在党组织]
  en:
    Former members: [Name of the member, Ground for the end, Day of the end, Last organisation]
points:below:
  zh-hans:
    积分: [组织, 得分, 加分, 扣分, 积分, 支部平均积分]
  en:
    Points: [Organisation, Awards, Bonuses, Deductions, Points, Mean points of branches]
points:mine:
  zh-hans:
    积分 孙丽: [日期, 来源, 制度, 项目, 类别, 积分, 状态]
  en:
    Points 孙丽: [Day, From, Institution, Item, Kind of points, Points, State, Type of points]
points:person:
  zh-hans:
    积分 某410103: [日期, 来源, 制度, 项目, 类别, 积分, 状态]
  en:
    Points 某410103: [Day, From, Institution, Item, Kind of points, Points, State, Type of points]
points:points:
  zh-hans:
    积分 中共郑州市二七区委员会: [日期, 来源, 制度, 项目, 类别, 积分, 状态]
  en:
    Points 中共郑州市二七区委员会: [Day, From, Institution, Item, Kind of points, Points, State, Type of points]
records:list:
  zh-hans:
    活动记录: [活动名称, 组织, 活动日期, 到会, 应到, 状态, 登记时间, 活动主题, 服务群众人次, 导入来源]
  en:
    Records: [Title, Organisation, Held on, Present, Expected, State, Recorded, Theme of the gathering, Residents served, Imported from]
records:list, optional columns:
  zh-hans:
    活动记录: [活动名称, 记录人]
  en:
    Records: [Title, Recorded by]
recounts:recounts:
  zh-hans:
    记录核对: [组织, 到访, 记录, 活动日期, 所报到会, 核对到会, 可能不一致的原因, 走访, 登记人数, 核实人数]
  en:
    Recounts: [Organisation, Visit, Record, Held on, Reported present, Found present, Why the two may differ, Possible reasons for the difference]
recounts:recounts, optional columns:
  zh-hans:
    记录核对: [组织, 核对人]
  en:
    Recounts: [Organisation, By]
registers:disclosure:
  zh-hans:
    失物登记: [序号, 所属组织, 物品, 拾到日期, 归还日期]
    询问: [2018-0003, 雨伞, 2018年5月, 谁的, 中共郑州市二七区委员会]
  en:
    失物登记: [序号, 所属组织, 物品, 拾到日期, 归还日期]
    询问: [2018-0003, 雨伞, 2018年5月, 谁的, 中共郑州市二七区委员会]
registers:entries:
  zh-hans:
    失物登记: [编号, 物品, 组织, 环节, 下一期限, 待办情况, 询问条数, 询问填报至]
    询问: [所属事项编号, 物品, 时间, 内容, 组织, 登记人, 确认人]
  en:
    失物登记: [Number, 物品, Organisation, Step, Next deadline, Whose turn, '询问: rows', '询问: last period']
    询问: [Number of its entry, 物品, Period, 内容, Organisation, Entered by, Confirmed by]
registers:entries of annual-targets:
  zh-hans:
    年度目标任务: [编号, 目标任务, 牵头单位, 完成进度（%）, 组织, 环节, 下一期限, 亮灯, 亮灯原因, 待办情况, 每月进度填报至, 每月进度条数]
    每月进度: [所属事项编号, 目标任务, 时间, 完成进度（%）, 进展情况, 组织, 登记人, 确认人]
  en:
    Annual targets: [Number, Target, Lead unit, Progress (%), Organisation, Step, Next deadline, Light, Reason for the light, Whose turn, 'Monthly progress: last period', 'Monthly progress: rows']
    Monthly progress: [Number of its entry, Target, Period, Progress (%), Notes, Organisation, Entered by, Confirmed by]
registers:entries of annual-targets, optional columns:
  zh-hans:
    年度目标任务: [目标任务, 完成时限, 牵头单位党组织]
    每月进度: [所属事项编号, 目标任务, 时间, 完成进度（%）, 进展情况, 组织, 登记人, 确认人]
  en:
    Annual targets: [Target, Due, Lead organisation]
    Monthly progress: [Number of its entry, Target, Period, Progress (%), Notes, Organisation, Entered by, Confirmed by]
registers:entries of building-sites:
  zh-hans:
    党建阵地: [编号, 阵地名称, 核定等次, 审定造价（元）, 应奖补（元）, 未拨付（元）, 组织, 环节, 下一期限, 亮灯, 亮灯原因, 待办情况, 当前阶段, 奖补拨付合计（元）, 奖补拨付最近日期, 奖补拨付条数, 投入合计（元）, 投入最近日期, 投入条数]
    投入: [所属事项编号, 阵地名称, 日期, 金额（元）, 资金来源, 组织, 登记人, 确认人]
    奖补拨付: [所属事项编号, 阵地名称, 日期, 金额（元，收回记负数）, 组织, 登记人, 确认人]
  en:
    Party centres: [Number, Centre, Grade, Audited cost (yuan), Subsidy due (yuan), Not yet paid (yuan), Organisation, Step, Next deadline, Light, Reason for the light, Whose turn, Present stage, 'Subsidy payments: total (yuan)', 'Subsidy payments: latest', 'Subsidy payments: rows', 'Costs: total (yuan)', 'Costs: latest', 'Costs: rows']
    Costs: [Number of its entry, Centre, Day, Amount (yuan), Source, Organisation, Entered by, Confirmed by]
    Subsidy payments: [Number of its entry, Centre, Day, 'Amount (yuan, negative if claimed back)', Organisation, Entered by, Confirmed by]
registers:entries of building-sites, optional columns:
  zh-hans:
    党建阵地: [阵地名称, 阵地类型, 自评等次, 街道考评等次, 收款单位]
    投入: [所属事项编号, 阵地名称, 日期, 金额（元）, 资金来源, 组织, 登记人, 确认人]
    奖补拨付: [所属事项编号, 阵地名称, 日期, 金额（元，收回记负数）, 组织, 登记人, 确认人]
  en:
    Party centres: [Centre, Kind, Self-assessed grade, Grade proposed by the street, Payee]
    Costs: [Number of its entry, Centre, Day, Amount (yuan), Source, Organisation, Entered by, Confirmed by]
    Subsidy payments: [Number of its entry, Centre, Day, 'Amount (yuan, negative if claimed back)', Organisation, Entered by, Confirmed by]
registers:entries of centre-fund:
  zh-hans:
    阵地专项资金: [编号, 年度, 预算（元）, 已核定奖补（元）, 其中已拨付（元）, 结余（元）, 组织, 环节, 下一期限, 亮灯, 亮灯原因, 待办情况]
  en:
    Fund for centres: [Number, Year, Budget (yuan), Subsidies granted (yuan), Of these paid (yuan), Left (yuan), Organisation, Step, Next deadline, Light, Reason for the light, Whose turn]
registers:entries of committee-meetings:
  zh-hans:
    区委党建会议: [编号, 会议议题, 会议类别, 议定事项, 组织, 环节, 下一期限, 待办情况]
  en:
    Committee meetings on Party bui: [Number, Subject, Kind of meeting, Decided, Organisation, Step, Next deadline, Whose turn]
registers:entries of community-kitchens:
  zh-hans:
    社区小厨房和爱心就餐点: [编号, 就餐点名称, 就餐点类型, 座位数, 累计供餐人次, 组织, 环节, 下一期限, 亮灯, 亮灯原因, 待办情况, 每日供餐最近日期, 每日供餐条数]
    每日供餐: [所属事项编号, 就餐点名称, 日期, 就餐人次, 组织, 登记人, 确认人]
  en:
    Community kitchens: [Number, Kitchen, Kind, Seats, Meals served, Organisation, Step, Next deadline, Light, Reason for the light, Whose turn, 'Daily meals: latest', 'Daily meals: rows']
    Daily meals: [Number of its entry, Kitchen, Day, People, Organisation, Entered by, Confirmed by]
registers:entries of error-tolerance:
  zh-hans:
    容错免责: [编号, 申请事项, 认定结果, 组织, 环节, 下一期限, 亮灯, 亮灯原因, 待办情况]
  en:
    Error tolerance: [Number, Matter, Result, Organisation, Step, Next deadline, Light, Reason for the light, Whose turn]
registers:entries of error-tolerance, optional columns:
  zh-hans:
    容错免责: [申请事项, 核实情况, 申请理由, 认定理由]
  en:
    Error tolerance: [Matter, Facts, Grounds of the application, Reasons for the decision]
registers:entries of face-to-face:
  zh-hans:
    书记面对面: [编号, 反映事项, 提出人是否满意, 组织, 环节, 下一期限, 亮灯, 亮灯原因, 待办情况]
  en:
    Face to face with secretaries: [Number, Matter, 'Is the person satisfied?', Organisation, Step, Next deadline, Light, Reason for the light, Whose turn]
registers:entries of face-to-face, optional columns:
  zh-hans:
    书记面对面: [反映事项, 答复承诺]
  en:
    Face to face with secretaries: [Matter, Promise]
registers:entries of feature-events:
  zh-hans:
    党建特色活动: [编号, 特色活动, 活动主题, 组织, 环节, 下一期限, 亮灯, 亮灯原因, 待办情况, 计划举办日期, 到场人次]
  en:
    Feature events: [Number, Event, Theme, Organisation, Step, Next deadline, Light, Reason for the light, Whose turn, Planned for, Turnout]
registers:entries of floating-members:
  zh-hans:
    流动党员联系: [编号, 外出党员, 外出地点, 组织, 环节, 下一期限, 亮灯, 亮灯原因, 待办情况, 联系记录条数, 联系记录最近日期]
    联系记录: [所属事项编号, 外出党员, 日期, 联系情况, 组织, 登记人, 确认人]
  en:
    Floating members: [Number, Member, Where, Organisation, Step, Next deadline, Light, Reason for the light, Whose turn, 'Contact log: rows', 'Contact log: latest']
    Contact log: [Number of its entry, Member, Day, Notes, Organisation, Entered by, Confirmed by]
registers:entries of honours:
  zh-hans:
    个人荣誉: [编号, 获得者, 荣誉名称, 荣誉级别, 授予单位, 授予日期, 组织, 环节, 下一期限, 待办情况]
  en:
    Honours: [Number, Recipient, Honour, Level, Awarded by, Awarded on, Organisation, Step, Next deadline, Whose turn]
registers:entries of investment-projects:
  zh-hans:
    重大产业项目: [编号, 项目名称, 项目类别, 项目级别, 总投资（元）, 年度投资完成率（%）, 序时进度完成率（%）, 组织, 环节, 下一期限, 亮灯, 亮灯原因, 待办情况, 完成投资合计（元）, 每月投资填报至, 每月投资条数, 计划投资合计（元）, 存在问题条数, 存在问题最近日期]
    每月投资: [所属事项编号, 项目名称, 时间, 计划投资（元）, 完成投资（元）, 组织, 登记人, 确认人]
    存在问题: [所属事项编号, 项目名称, 日期, 问题, 牵头单位, 解决日期, 组织, 登记人, 确认人]
  en:
    Investment projects: [Number, Project, Kind, Tier, Total investment (yuan), Completion this year (%), Completion of the plan so far (%), Organisation, Step, Next deadline, Light, Reason for the light, Whose turn, 'Invested: total (yuan)', 'Monthly investment: last period', 'Monthly investment: rows', 'Planned: total (yuan)', 'Open issues: rows', 'Open issues: latest']
    Monthly investment: [Number of its entry, Project, Period, Planned (yuan), Invested (yuan), Organisation, Entered by, Confirmed by]
    Open issues: [Number of its entry, Project, Day, Issue, Owner, Solved on, Organisation, Entered by, Confirmed by]
registers:entries of investment-projects, optional columns:
  zh-hans:
    重大产业项目: [项目名称, 年度计划投资（元）, 计划开工日期, 责任领导]
    每月投资: [所属事项编号, 项目名称, 时间, 计划投资（元）, 完成投资（元）, 组织, 登记人, 确认人]
    存在问题: [所属事项编号, 项目名称, 日期, 问题, 牵头单位, 解决日期, 组织, 登记人, 确认人]
  en:
    Investment projects: [Project, Investment planned this year (yuan), Planned start, Responsible leader]
    Monthly investment: [Number of its entry, Project, Period, Planned (yuan), Invested (yuan), Organisation, Entered by, Confirmed by]
    Open issues: [Number of its entry, Project, Day, Issue, Owner, Solved on, Organisation, Entered by, Confirmed by]
registers:entries of joining-the-party:
  zh-hans:
    发展党员: [编号, 申请人姓名, 培养联系人, 组织, 环节, 下一期限, 亮灯, 亮灯原因, 待办情况, 当前阶段, 培养考察记录条数, 培养考察记录填报至]
    培养考察记录: [所属事项编号, 申请人姓名, 时间, 考察意见, 考察记录、思想汇报存放位置, 组织, 登记人, 确认人]
  en:
    Joining the Party: [Number, Applicant, Mentors, Organisation, Step, Next deadline, Light, Reason for the light, Whose turn, Present stage, 'Mentors'' reports: rows', 'Mentors'' reports: last period']
    Mentors' reports: [Number of its entry, Applicant, Period, Report, Where the papers are kept, Organisation, Entered by, Confirmed by]
registers:entries of joining-the-party, optional columns:
  zh-hans:
    发展党员: [申请人姓名, 申请人出生日期, 入党介绍人, 延长预备期（月）, 性别, 民族, 身份证号, 联系电话, 入党志愿书编号, 编入的党小组, 党龄起算日期, 学历, 工作岗位, 籍贯]
    培养考察记录: [所属事项编号, 申请人姓名, 时间, 考察意见, 考察记录、思想汇报存放位置, 组织, 登记人, 确认人]
  en:
    Joining the Party: [Applicant, Date of birth, Sponsors, Months of further probation, Sex, Ethnic group, Identity number, Telephone, Number of the membership form, Party group, Full member from, Education, Occupation, Native place]
    Mentors' reports: [Number of its entry, Applicant, Period, Report, Where the papers are kept, Organisation, Entered by, Confirmed by]
registers:entries of medical-cards:
  zh-hans:
    高端人才就医卡: [编号, 就医卡号, 组织, 环节, 下一期限, 亮灯, 亮灯原因, 待办情况]
  en:
    Medical cards: [Number, Card number, Organisation, Step, Next deadline, Light, Reason for the light, Whose turn]
registers:entries of medical-cards, optional columns:
  zh-hans:
    高端人才就医卡: [就医卡号, 持卡人]
  en:
    Medical cards: [Card number, Holder]
registers:entries of pairings:
  zh-hans:
    结对共建: [编号, 共建项目, 结对社区, 组织, 环节, 下一期限, 亮灯, 亮灯原因, 待办情况, 受惠人次合计, 共建活动最近日期, 共建活动条数]
    共建活动: [所属事项编号, 共建项目, 日期, 共建内容, 受惠人次, 组织, 登记人, 确认人]
  en:
    Pairings: [Number, Project, Paired community, Organisation, Step, Next deadline, Light, Reason for the light, Whose turn, 'People served: total', 'Sessions: latest', 'Sessions: rows']
    Sessions: [Number of its entry, Project, Day, What was done, People served, Organisation, Entered by, Confirmed by]
registers:entries of recognition:
  zh-hans:
    荣誉品牌: [编号, 荣誉或报道, 授予或刊发单位, 荣誉类别, 组织, 环节, 下一期限, 亮灯, 亮灯原因, 待办情况, 推广应用条数, 推广应用最近日期]
    推广应用: [所属事项编号, 荣誉或报道, 日期, 采用单位, 组织, 登记人, 确认人]
  en:
    Recognition: [Number, What, By whom, Kind, Organisation, Step, Next deadline, Light, Reason for the light, Whose turn, 'Adopted by: rows', 'Adopted by: latest']
    Adopted by: [Number of its entry, Award or article, Day, Adopting organisation, Organisation, Entered by, Confirmed by]
registers:entries of responsibilities:
  zh-hans:
    两个责任清单: [编号, 年度, 责任事项, 责任类别, 责任人, 落实进度, 组织, 环节, 下一期限, 亮灯, 亮灯原因, 待办情况, 最新落实进度, 每季度进展填报至, 每季度进展条数]
    每季度进展: [所属事项编号, 责任事项 · 年度, 时间, 落实进度, 进展情况, 组织, 登记人, 确认人]
  en:
    Responsibility lists: [Number, Year, Responsibility, Kind of responsibility, Held by, Progress, Organisation, Step, Next deadline, Light, Reason for the light, Whose turn, 'Progress: latest value', 'Quarterly progress: last period', 'Quarterly progress: rows']
    Quarterly progress: [Number of its entry, Responsibility · Year, Period, Progress, Notes, Organisation, Entered by, Confirmed by]
registers:entries of responsibilities, optional columns:
  zh-hans:
    两个责任清单: [责任事项, 完成时限]
    每季度进展: [所属事项编号, 责任事项 · 年度, 时间, 落实进度, 进展情况, 组织, 登记人, 确认人]
  en:
    Responsibility lists: [Responsibility, Due]
    Quarterly progress: [Number of its entry, Responsibility · Year, Period, Progress, Notes, Organisation, Entered by, Confirmed by]
registers:entries of responsibility-talks:
  zh-hans:
    责任约谈: [编号, 约谈对象（单位和职务）, 约谈日期, 约谈主题（不记案件）, 约谈人（职务）, 组织]
  en:
    Responsibility talks: [Number, With whom (organisation and post), Held on, Subject (no disciplinary cases), Led by (post), Organisation]
registers:entries of secretary-talks:
  zh-hans:
    书记面对面谈党建: [编号, 承诺事项, 承诺人（书记）, 面谈日期, 最近问效日期, 组织, 环节, 下一期限, 亮灯, 亮灯原因, 待办情况, 最新问效结果, 书记问效条数]
    书记问效: [所属事项编号, 承诺事项, 日期, 问效结果, 问效意见, 组织, 登记人, 确认人]
  en:
    Talks with secretaries: [Number, Commitment, Secretary, Date of the talk, Latest follow-up, Organisation, Step, Next deadline, Light, Reason for the light, Whose turn, 'Result: latest value', 'Follow-ups: rows']
    Follow-ups: [Number of its entry, Commitment, Day, Result, Comments, Organisation, Entered by, Confirmed by]
registers:entries of secretary-talks, optional columns:
  zh-hans:
    书记面对面谈党建: [承诺事项, 完成时限, 主谈人（职务）, 面谈要点]
    书记问效: [所属事项编号, 承诺事项, 日期, 问效结果, 问效意见, 组织, 登记人, 确认人]
  en:
    Talks with secretaries: [Commitment, Deadline, Led by (post), Main points of the talk]
    Follow-ups: [Number of its entry, Commitment, Day, Result, Comments, Organisation, Entered by, Confirmed by]
registers:entries of talent-apartments:
  zh-hans:
    人才公寓: [编号, 房号, 面积（平方米）, 入住人所在单位, 租期截止日, 组织, 环节, 下一期限, 亮灯, 亮灯原因, 待办情况, 以往租住条数, 以往租住最近日期, 入住人]
    以往租住: [所属事项编号, 房号, 日期, 入住人, 入住人所在单位, 入住日期, 租期截止日, 退出日期, 组织, 登记人, 确认人]
  en:
    Talent apartments: [Number, Apartment, Area (m²), Unit of the tenant, Let until, Organisation, Step, Next deadline, Light, Reason for the light, Whose turn, 'Earlier leases: rows', 'Earlier leases: latest', Tenant]
    Earlier leases: [Number of its entry, Apartment, Day, Tenant, Tenant's employer, Moved in, Lease ends on, Moved out, Organisation, Entered by, Confirmed by]
registers:entries of trainings:
  zh-hans:
    党员干部培训: [编号, 培训名称, 培训类别, 参训人次, 组织, 环节, 下一期限, 待办情况, 培训场次最近日期, 培训场次条数, 培训学时合计]
    培训场次: [所属事项编号, 培训名称, 日期, 参训人数, 培训学时, 组织, 登记人, 确认人]
  en:
    Training: [Number, Course, Kind of training, Attendances, Organisation, Step, Next deadline, Whose turn, 'Sessions: latest', 'Sessions: rows', 'Hours of study: total']
    Sessions: [Number of its entry, Course, Day, People, Hours of study, Organisation, Entered by, Confirmed by]
registers:entries of trainings, optional columns:
  zh-hans:
    党员干部培训: [培训名称, 培训对象]
    培训场次: [所属事项编号, 培训名称, 日期, 参训人数, 培训学时, 组织, 登记人, 确认人]
  en:
    Training: [Course, Participants]
    Sessions: [Number of its entry, Course, Day, People, Hours of study, Organisation, Entered by, Confirmed by]
registers:entries of transfers:
  zh-hans:
    组织关系转接: [编号, 介绍信编号, 接收党组织, 组织, 环节, 下一期限, 亮灯, 亮灯原因, 待办情况, 转出党员, 外地原党组织]
  en:
    Transfers: [Number, Number of the letter, Receiving organisation, Organisation, Step, Next deadline, Light, Reason for the light, Whose turn, Member, Former organisation outside the district]
registers:entries of transfers, optional columns:
  zh-hans:
    组织关系转接: [介绍信编号, 转出党员, 区内接收支部（转出本区的不填）, 介绍信抬头, 外地原党组织, 来信落款日期, 党费交至, 接收日期, 方向, 日期, 介绍信编号]
  en:
    Transfers: [Number of the letter, Member, 'Receiving branch, if in this district', Addressee of the letter, Former organisation outside the district, Date of the incoming letter, Dues paid up to, Day of reception, Direction, Day, Number of the letter]
registers:entries of village-matters:
  zh-hans:
    四议两公开: [编号, 议事事项, 涉及金额（元）, 决议公开截止日期, 组织, 环节, 下一期限, 亮灯, 亮灯原因, 待办情况, 当前阶段]
  en:
    Village decisions: [Number, Matter, Amount (yuan), Last day of publication, Organisation, Step, Next deadline, Light, Reason for the light, Whose turn, Present stage]
registers:entries of village-matters, optional columns:
  zh-hans:
    四议两公开: [议事事项, 方案要点, 会议对方案的修改, 公开地点, 实施结果, 终止原因]
  en:
    Village decisions: [Matter, Proposal, Amendments, Place of publication, Result, Reason for stopping]
registers:entries of volunteer-stations:
  zh-hans:
    志愿者服务站: [编号, 服务站名称, 开放时间, 累计服务时数, 组织, 环节, 下一期限, 待办情况, 服务时数合计, 志愿服务活动最近日期, 志愿服务活动条数, 服务人次合计, 志愿者人数合计, 结转时数合计, 以前年度结转最近日期, 以前年度结转条数, 结转服务人次合计]
    志愿服务活动: [所属事项编号, 服务站名称, 日期, 服务内容, 开始时间, 结束时间, 志愿者人数, 其中党员, 服务时数合计, 服务人次, 组织, 登记人, 确认人]
    以前年度结转: [所属事项编号, 服务站名称, 日期, 结转时数, 结转服务人次, 组织, 登记人, 确认人]
  en:
    Volunteer stations: [Number, Station, Opening hours, Hours, Organisation, Step, Next deadline, Whose turn, 'Hours in total: total', 'Activities: latest', 'Activities: rows', 'Activities · People served: total', 'Volunteers: total', 'Hours: total', 'Carried forward from earlier years: latest', 'Carried forward from earlier years: rows', 'Carried forward from earlier years · People served: total']
    Activities: [Number of its entry, Station, Day, Activity, From, Until, Volunteers, Members among them, Hours in total, People served, Organisation, Entered by, Confirmed by]
    Carried forward from earlier ye: [Number of its entry, Station, Day, Hours, People served, Organisation, Entered by, Confirmed by]
registers:entries of weak-branches:
  zh-hans:
    软弱涣散党组织整顿: [编号, 整顿年度, 整顿对象, 主要问题, 包联领导, 整改时限, 回头看结果, 组织, 环节, 下一期限, 亮灯, 亮灯原因, 待办情况]
  en:
    Turning weak branches round: [Number, Year, Weak organisation, Main problems, Responsible leader, Deadline, Result of the look back, Organisation, Step, Next deadline, Light, Reason for the light, Whose turn]
registers:entries of weak-branches, optional columns:
  zh-hans:
    软弱涣散党组织整顿: [整顿年度, 整顿措施（一支部一方案）]
  en:
    Turning weak branches round: [Year, Plan for this organisation]
registers:entries of welfare-projects:
  zh-hans:
    温暖二七服务项目: [编号, 服务项目, 项目类别, 服务对象, 组织, 环节, 下一期限, 亮灯, 亮灯原因, 待办情况, 服务人次合计, 服务场次最近日期, 服务场次条数]
    服务场次: [所属事项编号, 服务项目, 日期, 服务人次, 服务内容, 组织, 登记人, 确认人]
  en:
    Welfare projects: [Number, Project, Kind, For whom, Organisation, Step, Next deadline, Light, Reason for the light, Whose turn, 'People served: total', 'Sessions: latest', 'Sessions: rows']
    Sessions: [Number of its entry, Project, Day, People served, What was done, Organisation, Entered by, Confirmed by]
registers:entries of welfare-projects, optional columns:
  zh-hans:
    温暖二七服务项目: [服务项目, 完成时限]
    服务场次: [所属事项编号, 服务项目, 日期, 服务人次, 服务内容, 组织, 登记人, 确认人]
  en:
    Welfare projects: [Project, Due]
    Sessions: [Number of its entry, Project, Day, People served, What was done, Organisation, Entered by, Confirmed by]
registers:periods:
  zh-hans:
    失物登记 · 询问: [所属事项编号, 物品, 时间, 内容, 组织, 登记人, 确认人, 状态]
  en:
    失物登记 · 询问: [Number of its entry, 物品, Period, 内容, Organisation, Entered by, Confirmed by, State]
registers:workbook:
  zh-hans:
    失物登记: [序号, 所属组织, 物品, 拾到日期, 归还日期]
    询问: [2018-0003, 雨伞, 2018年5月, 谁的, 中共郑州市二七区委员会]
  en:
    失物登记: [序号, 所属组织, 物品, 拾到日期, 归还日期]
    询问: [2018-0003, 雨伞, 2018年5月, 谁的, 中共郑州市二七区委员会]
registers:workbook of annual-targets:
  zh-hans:
    年度目标任务: [序号, 所属组织, 目标任务, 牵头单位, 完成时限, 确定目标日期, 推进落实日期, 完成日期, 完成进度（%）, 牵头单位党组织]
    每月进度: []
  en:
    年度目标任务: [序号, 所属组织, 目标任务, 牵头单位, 完成时限, 确定目标日期, 推进落实日期, 完成日期, 完成进度（%）, 牵头单位党组织]
    每月进度: []
registers:workbook of annual-targets, example:
  zh-hans:
    年度目标任务: [序号, 目标任务, 牵头单位, 完成时限, 确定目标日期]
  en:
    年度目标任务: [序号, 目标任务, 牵头单位, 完成时限, 确定目标日期]
registers:workbook of building-sites:
  zh-hans:
    党建阵地: [序号, 所属组织, 阵地名称, 阵地类型, 自评等次, 街道考评等次, 核定等次, 审定造价（元）, 收款单位, 立项日期, 建成日期, 投入使用日期, 自评日期, 街道考评日期, 区级复核定级日期, 奖补到位日期, 复核日期, 应奖补（元）, 未拨付（元）, 停建或停用日期]
    投入: []
    奖补拨付: []
  en:
    党建阵地: [序号, 所属组织, 阵地名称, 阵地类型, 自评等次, 街道考评等次, 核定等次, 审定造价（元）, 收款单位, 立项日期, 建成日期, 投入使用日期, 自评日期, 街道考评日期, 区级复核定级日期, 奖补到位日期, 复核日期, 应奖补（元）, 未拨付（元）, 停建或停用日期]
    投入: []
    奖补拨付: []
registers:workbook of building-sites, example:
  zh-hans:
    党建阵地: [序号, 阵地名称, 阵地类型, 自评等次, 收款单位, 立项日期]
  en:
    党建阵地: [序号, 阵地名称, 阵地类型, 自评等次, 收款单位, 立项日期]
registers:workbook of centre-fund:
  zh-hans:
    阵地专项资金: [序号, 所属组织, 年度, 预算（元）, 预算批复日期, 年度结算日期, 已核定奖补（元）, 其中已拨付（元）, 结余（元）]
  en:
    阵地专项资金: [序号, 所属组织, 年度, 预算（元）, 预算批复日期, 年度结算日期, 已核定奖补（元）, 其中已拨付（元）, 结余（元）]
registers:workbook of centre-fund, example:
  zh-hans:
    阵地专项资金: [序号, 年度, 预算, 预算批复日期]
  en:
    阵地专项资金: [序号, 年度, 预算, 预算批复日期]
registers:workbook of committee-meetings:
  zh-hans:
    区委党建会议: [序号, 所属组织, 会议议题, 会议类别, 议定事项, 召开会议日期]
  en:
    区委党建会议: [序号, 所属组织, 会议议题, 会议类别, 议定事项, 召开会议日期]
registers:workbook of committee-meetings, example:
  zh-hans:
    区委党建会议: [序号, 会议议题, 会议类别, 议定事项, 召开会议日期]
  en:
    区委党建会议: [序号, 会议议题, 会议类别, 议定事项, 召开会议日期]
registers:workbook of community-kitchens:
  zh-hans:
    社区小厨房和爱心就餐点: [序号, 所属组织, 就餐点名称, 就餐点类型, 座位数, 开办日期, 停办日期, 累计供餐人次]
    每日供餐: []
  en:
    社区小厨房和爱心就餐点: [序号, 所属组织, 就餐点名称, 就餐点类型, 座位数, 开办日期, 停办日期, 累计供餐人次]
    每日供餐: []
registers:workbook of community-kitchens, example:
  zh-hans:
    社区小厨房和爱心就餐点: [序号, 就餐点名称, 就餐点类型, 座位数, 开办日期]
  en:
    社区小厨房和爱心就餐点: [序号, 就餐点名称, 就餐点类型, 座位数, 开办日期]
registers:workbook of error-tolerance:
  zh-hans:
    容错免责: [序号, 所属组织, 申请事项, 核实情况, 认定结果, 提出申请日期, 核实取证日期, 专班研究日期, 作出认定日期, 撤回申请日期, 申请理由, 认定理由]
  en:
    容错免责: [序号, 所属组织, 申请事项, 核实情况, 认定结果, 提出申请日期, 核实取证日期, 专班研究日期, 作出认定日期, 撤回申请日期, 申请理由, 认定理由]
registers:workbook of error-tolerance, example:
  zh-hans:
    容错免责: [序号, 申请事项, 核实情况, 提出申请日期]
  en:
    容错免责: [序号, 申请事项, 核实情况, 提出申请日期]
registers:workbook of face-to-face:
  zh-hans:
    书记面对面: [序号, 所属组织, 反映事项, 答复承诺, 提出人是否满意, 提出日期, 当场答复日期, 办理日期, 回访评价日期]
  en:
    书记面对面: [序号, 所属组织, 反映事项, 答复承诺, 提出人是否满意, 提出日期, 当场答复日期, 办理日期, 回访评价日期]
registers:workbook of face-to-face, example:
  zh-hans:
    书记面对面: [序号, 反映事项, 答复承诺, 提出日期]
  en:
    书记面对面: [序号, 反映事项, 答复承诺, 提出日期]
registers:workbook of feature-events:
  zh-hans:
    党建特色活动: [序号, 所属组织, 特色活动, 活动主题, 列入计划日期, 举办日期, 计划举办日期, 到场人次]
  en:
    党建特色活动: [序号, 所属组织, 特色活动, 活动主题, 列入计划日期, 举办日期, 计划举办日期, 到场人次]
registers:workbook of feature-events, example:
  zh-hans:
    党建特色活动: [序号, 特色活动, 活动主题, 列入计划日期]
  en:
    党建特色活动: [序号, 特色活动, 活动主题, 列入计划日期]
registers:workbook of floating-members:
  zh-hans:
    流动党员联系: [序号, 所属组织, 外出党员, 外出地点, 外出日期, 返回日期]
    联系记录: []
  en:
    流动党员联系: [序号, 所属组织, 外出党员, 外出地点, 外出日期, 返回日期]
    联系记录: []
registers:workbook of floating-members, example:
  zh-hans:
    流动党员联系: [序号, 外出党员, 外出地点, 外出日期]
  en:
    流动党员联系: [序号, 外出党员, 外出地点, 外出日期]
registers:workbook of honours:
  zh-hans:
    个人荣誉: [序号, 所属组织, 获得者, 荣誉名称, 荣誉级别, 授予单位, 授予日期, 核实日期, 撤销荣誉日期]
  en:
    个人荣誉: [序号, 所属组织, 获得者, 荣誉名称, 荣誉级别, 授予单位, 授予日期, 核实日期, 撤销荣誉日期]
registers:workbook of honours, example:
  zh-hans:
    个人荣誉: [序号, 获得者, 荣誉名称, 荣誉级别, 授予单位, 授予日期, 核实日期]
  en:
    个人荣誉: [序号, 获得者, 荣誉名称, 荣誉级别, 授予单位, 授予日期, 核实日期]
registers:workbook of investment-projects:
  zh-hans:
    重大产业项目: [序号, 所属组织, 项目名称, 项目类别, 项目级别, 总投资（元）, 年度计划投资（元）, 计划开工日期, 责任领导, 招商签约日期, 规划实施日期, 土地出让日期, 开工建设日期, 竣工运营日期, 年度投资完成率（%）, 序时进度完成率（%）, 项目终止日期]
    每月投资: []
    存在问题: []
  en:
    重大产业项目: [序号, 所属组织, 项目名称, 项目类别, 项目级别, 总投资（元）, 年度计划投资（元）, 计划开工日期, 责任领导, 招商签约日期, 规划实施日期, 土地出让日期, 开工建设日期, 竣工运营日期, 年度投资完成率（%）, 序时进度完成率（%）, 项目终止日期]
    每月投资: []
    存在问题: []
registers:workbook of investment-projects, example:
  zh-hans:
    重大产业项目: [序号, 项目名称, 项目类别, 项目级别, 总投资, 年度计划投资, 计划开工日期, 责任领导, 招商签约日期]
  en:
    重大产业项目: [序号, 项目名称, 项目类别, 项目级别, 总投资, 年度计划投资, 计划开工日期, 责任领导, 招商签约日期]
registers:workbook of joining-the-party:
  zh-hans:
    发展党员: [序号, 所属组织, 申请人姓名, 申请人出生日期, 培养联系人, 入党介绍人, 延长预备期（月）, 性别, 民族, 身份证号, 联系电话, 递交入党申请书日期, 党组织派人谈话日期, 推荐和确定入党积极分子日期, 报上级党委备案日期, 指定培养联系人日期, 培养教育考察日期, 确定发展对象日期, 发展对象报上级备案日期, 确定入党介绍人日期, 进行政治审查日期, 开展集中培训日期, 支委会审查日期, 上级党委预审日期, 填写入党志愿书日期, 支部大会讨论通过日期, 上级党委派人谈话日期, 上级党委审批日期, 再上一级组织部门备案日期, 编入党支部和党小组日期, 入党宣誓日期, 继续教育考察日期, 提出转正申请日期, 支部大会讨论转正日期, 上级党委审批转正日期, 材料归档日期, 本人撤回申请日期, 不予接收日期, 延长预备期日期, 取消预备党员资格日期, 入党志愿书编号, 编入的党小组, 党龄起算日期, 学历, 工作岗位, 籍贯]
    培养考察记录: []
  en:
    发展党员: [序号, 所属组织, 申请人姓名, 申请人出生日期, 培养联系人, 入党介绍人, 延长预备期（月）, 性别, 民族, 身份证号, 联系电话, 递交入党申请书日期, 党组织派人谈话日期, 推荐和确定入党积极分子日期, 报上级党委备案日期, 指定培养联系人日期, 培养教育考察日期, 确定发展对象日期, 发展对象报上级备案日期, 确定入党介绍人日期, 进行政治审查日期, 开展集中培训日期, 支委会审查日期, 上级党委预审日期, 填写入党志愿书日期, 支部大会讨论通过日期, 上级党委派人谈话日期, 上级党委审批日期, 再上一级组织部门备案日期, 编入党支部和党小组日期, 入党宣誓日期, 继续教育考察日期, 提出转正申请日期, 支部大会讨论转正日期, 上级党委审批转正日期, 材料归档日期, 本人撤回申请日期, 不予接收日期, 延长预备期日期, 取消预备党员资格日期, 入党志愿书编号, 编入的党小组, 党龄起算日期, 学历, 工作岗位, 籍贯]
    培养考察记录: []
registers:workbook of joining-the-party, example:
  zh-hans:
    发展党员: [序号, 申请人姓名, 申请人出生日期, 递交入党申请书日期, 推荐和确定入党积极分子日期]
  en:
    发展党员: [序号, 申请人姓名, 申请人出生日期, 递交入党申请书日期, 推荐和确定入党积极分子日期]
registers:workbook of medical-cards:
  zh-hans:
    高端人才就医卡: [序号, 所属组织, 就医卡号, 持卡人, 申请日期, 办理日期, 停用日期]
  en:
    高端人才就医卡: [序号, 所属组织, 就医卡号, 持卡人, 申请日期, 办理日期, 停用日期]
registers:workbook of medical-cards, example:
  zh-hans:
    高端人才就医卡: [序号, 就医卡号, 持卡人, 申请日期]
  en:
    高端人才就医卡: [序号, 就医卡号, 持卡人, 申请日期]
registers:workbook of pairings:
  zh-hans:
    结对共建: [序号, 所属组织, 共建项目, 结对社区, 签订共建协议日期, 结束共建日期]
    共建活动: []
  en:
    结对共建: [序号, 所属组织, 共建项目, 结对社区, 签订共建协议日期, 结束共建日期]
    共建活动: []
registers:workbook of pairings, example:
  zh-hans:
    结对共建: [序号, 共建项目, 结对社区, 签订共建协议日期]
  en:
    结对共建: [序号, 共建项目, 结对社区, 签订共建协议日期]
registers:workbook of recognition:
  zh-hans:
    荣誉品牌: [序号, 所属组织, 荣誉或报道, 授予或刊发单位, 荣誉类别, 申报日期, 核实日期, 公布日期]
    推广应用: []
  en:
    荣誉品牌: [序号, 所属组织, 荣誉或报道, 授予或刊发单位, 荣誉类别, 申报日期, 核实日期, 公布日期]
    推广应用: []
registers:workbook of recognition, example:
  zh-hans:
    荣誉品牌: [序号, 荣誉或报道, 授予或刊发单位, 荣誉类别, 申报日期]
  en:
    荣誉品牌: [序号, 荣誉或报道, 授予或刊发单位, 荣誉类别, 申报日期]
registers:workbook of responsibilities:
  zh-hans:
    两个责任清单: [序号, 所属组织, 年度, 责任事项, 责任类别, 责任人, 列入清单日期, 落实日期, 落实进度, 完成时限]
    每季度进展: []
  en:
    两个责任清单: [序号, 所属组织, 年度, 责任事项, 责任类别, 责任人, 列入清单日期, 落实日期, 落实进度, 完成时限]
    每季度进展: []
registers:workbook of responsibilities, example:
  zh-hans:
    两个责任清单: [序号, 年度, 责任事项, 责任类别, 责任人, 列入清单日期]
  en:
    两个责任清单: [序号, 年度, 责任事项, 责任类别, 责任人, 列入清单日期]
registers:workbook of responsibility-talks:
  zh-hans:
    责任约谈: [序号, 所属组织, 约谈对象（单位和职务）, 约谈日期, 约谈主题（不记案件）, 约谈人（职务）]
  en:
    责任约谈: [序号, 所属组织, 约谈对象（单位和职务）, 约谈日期, 约谈主题（不记案件）, 约谈人（职务）]
registers:workbook of responsibility-talks, example:
  zh-hans:
    责任约谈: [序号, 约谈对象（单位和职务）, 约谈主题（不记案件）, 约谈人（职务）, 约谈日期]
  en:
    责任约谈: [序号, 约谈对象（单位和职务）, 约谈主题（不记案件）, 约谈人（职务）, 约谈日期]
registers:workbook of secretary-talks:
  zh-hans:
    书记面对面谈党建: [序号, 所属组织, 承诺事项, 承诺人（书记）, 面谈日期, 完成时限, 主谈人（职务）, 面谈要点, 完成承诺日期, 问效销号日期, 最近问效日期]
    书记问效: []
  en:
    书记面对面谈党建: [序号, 所属组织, 承诺事项, 承诺人（书记）, 面谈日期, 完成时限, 主谈人（职务）, 面谈要点, 完成承诺日期, 问效销号日期, 最近问效日期]
    书记问效: []
registers:workbook of secretary-talks, example:
  zh-hans:
    书记面对面谈党建: [序号, 承诺事项, 承诺人（书记）, 完成时限, 面谈日期, 完成承诺日期]
  en:
    书记面对面谈党建: [序号, 承诺事项, 承诺人（书记）, 完成时限, 面谈日期, 完成承诺日期]
registers:workbook of talent-apartments:
  zh-hans:
    人才公寓: [序号, 所属组织, 房号, 面积（平方米）, 入住人所在单位, 租期截止日, 建成日期, 分配入住日期, 退出日期, 入住人, 房源停用日期]
    以往租住: []
  en:
    人才公寓: [序号, 所属组织, 房号, 面积（平方米）, 入住人所在单位, 租期截止日, 建成日期, 分配入住日期, 退出日期, 入住人, 房源停用日期]
    以往租住: []
registers:workbook of talent-apartments, example:
  zh-hans:
    人才公寓: [序号, 房号, 面积（平方米）, 建成日期]
  en:
    人才公寓: [序号, 房号, 面积（平方米）, 建成日期]
registers:workbook of trainings:
  zh-hans:
    党员干部培训: [序号, 所属组织, 培训名称, 培训类别, 培训对象, 列入培训计划日期, 举办培训日期, 参训人次]
    培训场次: []
  en:
    党员干部培训: [序号, 所属组织, 培训名称, 培训类别, 培训对象, 列入培训计划日期, 举办培训日期, 参训人次]
    培训场次: []
registers:workbook of trainings, example:
  zh-hans:
    党员干部培训: [序号, 培训名称, 培训类别, 培训对象, 列入培训计划日期]
  en:
    党员干部培训: [序号, 培训名称, 培训类别, 培训对象, 列入培训计划日期]
registers:workbook of transfers:
  zh-hans:
    组织关系转接: [序号, 所属组织, 介绍信编号, 转出党员, 接收党组织, 区内接收支部（转出本区的不填）, 开具介绍信日期, 收到回执日期, 对方不接收日期, 介绍信过期作废日期, 介绍信抬头, 外地原党组织, 来信落款日期, 党费交至, 接收日期, 介绍信撤回作废日期, 外地转入日期]
  en:
    组织关系转接: [序号, 所属组织, 介绍信编号, 转出党员, 接收党组织, 区内接收支部（转出本区的不填）, 开具介绍信日期, 收到回执日期, 对方不接收日期, 介绍信过期作废日期, 介绍信抬头, 外地原党组织, 来信落款日期, 党费交至, 接收日期, 介绍信撤回作废日期, 外地转入日期]
registers:workbook of transfers, example:
  zh-hans:
    组织关系转接: [序号, 介绍信编号, 转出党员, 接收党组织, 开具介绍信日期]
  en:
    组织关系转接: [序号, 介绍信编号, 转出党员, 接收党组织, 开具介绍信日期]
registers:workbook of village-matters:
  zh-hans:
    四议两公开: [序号, 所属组织, 议事事项, 方案要点, 涉及金额（元）, 会议对方案的修改, 公开地点, 决议公开截止日期, 实施结果, 终止原因, 支委会提议日期, 两委会商议日期, 党员大会审议日期, 村民代表会议决议日期, 决议公开日期, 结果公开日期, 未通过或终止日期]
  en:
    四议两公开: [序号, 所属组织, 议事事项, 方案要点, 涉及金额（元）, 会议对方案的修改, 公开地点, 决议公开截止日期, 实施结果, 终止原因, 支委会提议日期, 两委会商议日期, 党员大会审议日期, 村民代表会议决议日期, 决议公开日期, 结果公开日期, 未通过或终止日期]
registers:workbook of village-matters, example:
  zh-hans:
    四议两公开: [序号, 议事事项, 方案要点, 支委会提议日期]
  en:
    四议两公开: [序号, 议事事项, 方案要点, 支委会提议日期]
registers:workbook of volunteer-stations:
  zh-hans:
    志愿者服务站: [序号, 所属组织, 服务站名称, 开放时间, 设立日期, 撤站日期, 累计服务时数]
    志愿服务活动: []
    以前年度结转: []
  en:
    志愿者服务站: [序号, 所属组织, 服务站名称, 开放时间, 设立日期, 撤站日期, 累计服务时数]
    志愿服务活动: []
    以前年度结转: []
registers:workbook of volunteer-stations, example:
  zh-hans:
    志愿者服务站: [序号, 服务站名称, 开放时间, 设立日期]
  en:
    志愿者服务站: [序号, 服务站名称, 开放时间, 设立日期]
registers:workbook of weak-branches:
  zh-hans:
    软弱涣散党组织整顿: [序号, 所属组织, 整顿年度, 整顿对象, 主要问题, 包联领导, 整顿措施（一支部一方案）, 整改时限, 回头看结果, 排查认定日期, 制定方案日期, 完成整改日期, 验收销号日期, 回头看日期]
  en:
    软弱涣散党组织整顿: [序号, 所属组织, 整顿年度, 整顿对象, 主要问题, 包联领导, 整顿措施（一支部一方案）, 整改时限, 回头看结果, 排查认定日期, 制定方案日期, 完成整改日期, 验收销号日期, 回头看日期]
registers:workbook of weak-branches, example:
  zh-hans:
    软弱涣散党组织整顿: [序号, 整顿年度, 整顿对象, 主要问题, 排查认定日期]
  en:
    软弱涣散党组织整顿: [序号, 整顿年度, 整顿对象, 主要问题, 排查认定日期]
registers:workbook of welfare-projects:
  zh-hans:
    温暖二七服务项目: [序号, 所属组织, 服务项目, 项目类别, 服务对象, 立项日期, 实施日期, 办结日期, 完成时限]
    服务场次: []
  en:
    温暖二七服务项目: [序号, 所属组织, 服务项目, 项目类别, 服务对象, 立项日期, 实施日期, 办结日期, 完成时限]
    服务场次: []
registers:workbook of welfare-projects, example:
  zh-hans:
    温暖二七服务项目: [序号, 服务项目, 项目类别, 服务对象, 立项日期]
  en:
    温暖二七服务项目: [序号, 服务项目, 项目类别, 服务对象, 立项日期]
reports:list:
  zh-hans:
    报告: [标题, 文种, 印发单位, 周期, 编号, 状态, 数据截至, 文号]
  en:
    Reports: [Title, Kind of document, Issued by, Period, Number, State, Numbers as of, Document number]
reports:number:
  zh-hans:
    制度事项：应完成: [记录, 组织, 日期]
  en:
    制度事项：应完成: [Record, Organisation, Day]
reviewing:meetings:
  zh-hans:
    述职评议会: [召集机构, 年度, 会议日期, 已提交报告, 述职报告, 状态, 取消原因, 召开单位]
  en:
    Review meetings: [Office, Year, Day of the meeting, Reports handed in, Reports, State, Why it was called off, Reason for cancelling]
reviewing:meetings, optional columns:
  zh-hans:
    述职评议会: [召集机构, 测评表, 召开单位]
  en:
    Review meetings: [Office, Ballots]
reviewing:results:
  zh-hans:
    述职评议结果: [组织, 好, 较好, 一般, 差, 有效票, 弃权, 中位等次, 点评]
  en:
    Results of the review: [Organisation, good, fairly good, fair, poor, Votes, Abstained, Middle grade, Comment]
reviews:queue:
  zh-hans:
    审核: [记录, 组织, 活动日期, 到会, 已等待]
  en:
    Reviews: [Record, Organisation, Held on, Present, Days waiting]
reviews:queue, optional columns:
  zh-hans:
    审核: [记录, 送审人]
  en:
    Reviews: [Record, Handed in by]
rounds:draws:
  zh-hans:
    抽签: [抽签, 检查单位, 名册公布时间, 以什么为准, 状态, 随机抽取]
  en:
    Draws: [Draw, Office, Frame published, What decides, State]
rounds:rounds:
  zh-hans:
    检查批次: [批次, 方式, 检查单位, 开始, 结束, 状态, 抽签, 到访, 督查安排, 随机抽取, 走访]
  en:
    Rounds of visits: [Round, Kind, Office, From, To, State, Draws, Visits]
schemes:list:
  zh-hans:
    考核方案: [方案, 版本, 考核期, 生效日期, 状态, 发布, 发布时间]
  en:
    Schemes: [Scheme, Version, Judges, In force from, State, Published by, Published]
schemes:version:
  zh-hans:
    quarter v1: [类别, 指标, 权重, 计分方法, 参数, 条款和出处]
  en:
    quarter v1: [Categories, Indicator, Weight, How it is read, Parameters, Clause and source, Scoring method]
scores:assessments:
  zh-hans:
    考核: [周期, 考核方案, 考核机关, 阶段, 异议截止, 计算时间]
  en:
    Assessments: [Period, Scheme, Office that assesses, Stage, Objections until, Computed, Assessing office]
scores:assessments, optional columns:
  zh-hans:
    考核: [周期, 第几次计算, 公布时间, 锁定时间]
  en:
    Assessments: [Period, Revision, Published on, Locked on]
scores:below:
  zh-hans:
    下级得分: [组织, 有得分的, 平均得分, 支部委员会会议, 主题党日（党员活动日）, 双重组织生活, 党费收缴]
  en:
    Scores below us: [Organisation, With a mark, Mean of the marks, Meeting of the branch committee, Theme day (activity day), Double organisational life, Membership dues, Average score]
scores:below for secretary:
  zh-hans:
    下级得分: [组织, 有得分的, 平均得分]
  en:
    Scores below us: [Organisation, With a mark, Mean of the marks, Average score]
scores:below for street_officer:
  zh-hans:
    下级得分: [组织, 有得分的, 平均得分, 支部委员会会议, 主题党日（党员活动日）, 党费收缴]
  en:
    Scores below us: [Organisation, With a mark, Mean of the marks, Meeting of the branch committee, Theme day (activity day), Membership dues, Average score]
scores:marks:
  zh-hans:
    评分: [组织, 评分项目, 周期, 得分, 满分, 理由, 评分人, 评分时间]
  en:
    Marks given: [Organisation, What is marked, Period, Mark, Out of, Reason, Given by, Given, Item marked]
scores:marks, optional columns:
  zh-hans:
    评分: [组织, 撤回时间, 撤回理由]
  en:
    Marks given: [Organisation, Taken back, Why it was taken back, Reason for withdrawal]
scores:mine:
  zh-hans:
    下级得分: [组织, 有得分的, 平均得分, 支部委员会会议, 主题党日（党员活动日）, 双重组织生活, 党费收缴]
  en:
    Scores below us: [Organisation, With a mark, Mean of the marks, Meeting of the branch committee, Theme day (activity day), Double organisational life, Membership dues, Average score]
scores:objections:
  zh-hans:
    异议: [组织, 周期, 异议内容, 提出时间, 状态]
  en:
    Objections: [Organisation, Period, What it says, Raised, State]
scores:objections, optional columns:
  zh-hans:
    异议: [组织, 答复人, 提出人]
  en:
    Objections: [Organisation, Answered by, Raised by]
scores:results:
  zh-hans:
    结果运用: [组织, 周期, 得分, 等次, 用于]
  en:
    Results and their use: [Organisation, Period, Mark, Grade, Used for]
scores:results, optional columns:
  zh-hans:
    结果运用: [组织, 类别, 组织类型, 考核方案, 阶段]
  en:
    Results and their use: [Organisation, Category, Kind, Scheme, Stage]
second_looks:
  zh-hans:
    复核结论: [记录, 组织, 活动日期, 原审核单位, 结论, 理由]
  en:
    Verdicts of second looks: [Record, Organisation, Held on, Approving office, Verdict of the second look, Reason]
second_looks_waiting:
  zh-hans:
    待复核记录: [记录, 组织, 活动日期, 审核人, 复核原因]
  en:
    Waiting for a second look: [Record, Organisation, Held on, Reviewed by, Why it waits]
statistics:people:
  zh-hans:
    本年底总数: [姓名, 性别, 年龄, 学历, 入党日期, 工作岗位]
  en:
    this year end: [Name of the member, Sex, Age, Education, Joined on, Occupation]
statistics:workbook:
  zh-hans:
    年报: [编号, 党组织, 两年党员数比较, 党员基本情况, 年龄分布, 学历, 入党时间, 职业, 年龄, 上年底总数, 发展党员, 转入, 恢复党籍, 补录, 转出, 死亡, 出党, 停止党籍, 其他减少, 本年底总数, 正式党员, 预备党员, 男, 女, 性别不详, 少数民族, 民族不详, 流动党员, 30岁及以下, 31至35岁, 36至40岁, 41至45岁, 46至50岁, 51至55岁, 56至60岁, 61岁及以上, 年龄不详, 研究生, 大学本科, 大学专科, 中专高中, 初中及以下, 学历不详或未归类, 新中国成立前, 新中国成立后至十一届三中全会前, 十一届三中全会后至十八大前, 十八大以来, 入党时间不详, 工人, 农牧渔民, 专业技术人员, 管理人员, 党政机关工作人员, 学生, 其他职业人员, 离退休人员, 职业未归类, 30岁及以下, 31至40岁, 41至50岁, 51至60岁, 61岁及以上, before, recruited, moved_in, restored, entered, moved_out, died, left_party, suspended, left, total, formal, probationary, male, female, sex_unknown, minority, minority_unknown, floating, age_to30, age_31_35, age_36_40, age_41_45, age_46_50, age_51_55, age_56_60, age_from61, age_unknown, graduate, bachelor, college, secondary, primary, schooling_unknown, joined1949, joined1978, joined2012, joinednow, joined_unknown, job_worker, job_farmer, job_professional, job_manager, job_official, job_student, job_other, job_retired, job_unclassified, age30, age40, age50, age60, age61]
    发展党员: [编号, 党组织, 发展党员基本情况, 发展党员年龄, 发展党员学历, 发展党员职业, 男, 女, 性别不详, 少数民族, 民族不详, 30岁及以下, 31至35岁, 36至40岁, 41至45岁, 46至50岁, 51至55岁, 56至60岁, 61岁及以上, 年龄不详, 研究生, 大学本科, 大学专科, 中专高中, 初中及以下, 学历不详或未归类, 工人, 农牧渔民, 专业技术人员, 管理人员, 党政机关工作人员, 学生, 其他职业人员, 离退休人员, 职业未归类, new_male, new_female, new_sex_unknown, new_minority, new_minority_unknown, new_age_to30, new_age_31_35, new_age_36_40, new_age_41_45, new_age_46_50, new_age_51_55, new_age_56_60, new_age_from61, new_age_unknown, new_graduate, new_bachelor, new_college, new_secondary, new_primary, new_schooling_unknown, new_job_worker, new_job_farmer, new_job_professional, new_job_manager, new_job_official, new_job_student, new_job_other, new_job_retired, new_job_unclassified]
    党组织: [编号, 党组织, 两年党组织数比较, 党组织类型, 党组织类别, 上年底党组织数, 新建, 划入, 补录党组织, 撤销或并入其他党组织, 划出, 本年底党组织数, 乡镇街道党（工）委, 直属单位党委, 村和社区党委, 党总支, 党支部, 联合党支部, 临时党支部, 街道社区, 乡镇农村, 直属机关, 非公企业和社会组织, org_before, org_founded, org_moved_in, org_entered, org_ended, org_moved_out, org_total, org_street, org_unit, org_community, org_general, org_branch, org_joint_branch, org_temporary_branch, org_a, org_b, org_c, org_d]
    核对: []
  en:
    年报: [编号, 党组织, 两年党员数比较, 党员基本情况, 年龄分布, 学历, 入党时间, 职业, 年龄, 上年底总数, 发展党员, 转入, 恢复党籍, 补录, 转出, 死亡, 出党, 停止党籍, 其他减少, 本年底总数, 正式党员, 预备党员, 男, 女, 性别不详, 少数民族, 民族不详, 流动党员, 30岁及以下, 31至35岁, 36至40岁, 41至45岁, 46至50岁, 51至55岁, 56至60岁, 61岁及以上, 年龄不详, 研究生, 大学本科, 大学专科, 中专高中, 初中及以下, 学历不详或未归类, 新中国成立前, 新中国成立后至十一届三中全会前, 十一届三中全会后至十八大前, 十八大以来, 入党时间不详, 工人, 农牧渔民, 专业技术人员, 管理人员, 党政机关工作人员, 学生, 其他职业人员, 离退休人员, 职业未归类, 30岁及以下, 31至40岁, 41至50岁, 51至60岁, 61岁及以上, before, recruited, moved_in, restored, entered, moved_out, died, left_party, suspended, left, total, formal, probationary, male, female, sex_unknown, minority, minority_unknown, floating, age_to30, age_31_35, age_36_40, age_41_45, age_46_50, age_51_55, age_56_60, age_from61, age_unknown, graduate, bachelor, college, secondary, primary, schooling_unknown, joined1949, joined1978, joined2012, joinednow, joined_unknown, job_worker, job_farmer, job_professional, job_manager, job_official, job_student, job_other, job_retired, job_unclassified, age30, age40, age50, age60, age61]
    发展党员: [编号, 党组织, 发展党员基本情况, 发展党员年龄, 发展党员学历, 发展党员职业, 男, 女, 性别不详, 少数民族, 民族不详, 30岁及以下, 31至35岁, 36至40岁, 41至45岁, 46至50岁, 51至55岁, 56至60岁, 61岁及以上, 年龄不详, 研究生, 大学本科, 大学专科, 中专高中, 初中及以下, 学历不详或未归类, 工人, 农牧渔民, 专业技术人员, 管理人员, 党政机关工作人员, 学生, 其他职业人员, 离退休人员, 职业未归类, new_male, new_female, new_sex_unknown, new_minority, new_minority_unknown, new_age_to30, new_age_31_35, new_age_36_40, new_age_41_45, new_age_46_50, new_age_51_55, new_age_56_60, new_age_from61, new_age_unknown, new_graduate, new_bachelor, new_college, new_secondary, new_primary, new_schooling_unknown, new_job_worker, new_job_farmer, new_job_professional, new_job_manager, new_job_official, new_job_student, new_job_other, new_job_retired, new_job_unclassified]
    党组织: [编号, 党组织, 两年党组织数比较, 党组织类型, 党组织类别, 上年底党组织数, 新建, 划入, 补录党组织, 撤销或并入其他党组织, 划出, 本年底党组织数, 乡镇街道党（工）委, 直属单位党委, 村和社区党委, 党总支, 党支部, 联合党支部, 临时党支部, 街道社区, 乡镇农村, 直属机关, 非公企业和社会组织, org_before, org_founded, org_moved_in, org_entered, org_ended, org_moved_out, org_total, org_street, org_unit, org_community, org_general, org_branch, org_joint_branch, org_temporary_branch, org_a, org_b, org_c, org_d]
    核对: []
summary:
  zh-hans:
    二七区委-2018-W20: [类别, 项目, 数量, 总数, 占比]
  en:
    二七区委-2018-W20: [Part, What, Number, Of, Share]
supervision:groups:
  zh-hans:
    派驻纪检组: [纪检组名称, 纪检组电话, 负责单位数, 起始日期]
  en:
    Supervision groups: [Name of the supervision group, Telephone of the group, In its charge, From the day, Group telephone, Organisations supervised, Start date]
supervision:supervised:
  zh-hans:
    监督分工: [组织, 代码, 派驻纪检组, 纪检组电话]
  en:
    Who supervises whom: [Organisation, Code, Supervision group, Telephone of the group, Group telephone]
supervision:version:
  zh-hans:
    监督分工: [组织, 代码, 派驻纪检组, 纪检组电话]
  en:
    Who supervises whom: [Organisation, Code, Supervision group, Telephone of the group, Group telephone]
supervision:versions:
  zh-hans:
    历次版本: [起始日期, 依据文件, 组织, 状态, 发布, 发布时间]
  en:
    Versions: [From the day, Document on which it rests, Organisations, State, Published by, Published, Start date, Supporting document]
surveys:cases:
  zh-hans:
    群众诉求: [编号, 答复期限, 状态, 提出人的评价]
  en:
    What people asked for: [Case number, Answer due, State, Judgement of the person who asked]
surveys:list:
  zh-hans:
    满意度测评: [组织, 测评, 年度, 填写截止日期, 状态, 有效答卷, 满意率]
  en:
    Surveys: [Organisation, Survey, Year, Last day for answers, State, Answers counted, Satisfaction]
