# 党内统计年报: the tables of a year's return, with the checks that hold between their columns.
# The parts of age, schooling and joining are those of the yearly bulletins that the Organisation Department of the
# Central Committee publishes (《中国共产党党内统计公报》).
# Schooling and occupation are the groups of code-lists.toml, and `unknown` is what is missing or in none of them.
# A table counts members unless it says `of`. With `admitted` it is repeated for the newly admitted, under codes that
# begin with new_. A `hidden` table is only in the workbook, out of sight after the others, for programs that read it.
# A workbook that is read must have the `required` columns, which every version has written, and may leave the parts of
# an `optional` check empty.
statistics: annual-return
editions: [statistics-2024]
tables:
  - code: movement
    name: {zh: 两年党员数比较, en: Two years compared}
    columns:
      - {code: before, name: {zh: 上年底总数, en: last year end}, fact: movement, is: [before]}
      - {code: recruited, name: {zh: 发展党员, en: joined}, fact: movement, is: [recruited]}
      - {code: moved_in, name: {zh: 转入, en: moved in}, fact: movement, is: [moved_in]}
      - {code: restored, name: {zh: 恢复党籍, en: restored}, fact: movement, is: [restored]}
      - {code: entered, name: {zh: 补录, en: first entered}, fact: movement, is: [entered]}
      - {code: moved_out, name: {zh: 转出, en: moved out}, fact: movement, is: [moved_out]}
      - {code: died, name: {zh: 死亡, en: died}, fact: movement, is: [died]}
      - {code: left_party, name: {zh: 出党, en: left the Party}, fact: movement, is: [left_party]}
      - {code: suspended, name: {zh: 停止党籍, en: suspended}, fact: movement, is: [suspended]}
      - {code: left, name: {zh: 其他减少, en: left otherwise}, fact: movement, is: [unstated]}
      - {code: total, name: {zh: 本年底总数, en: this year end}, fact: movement, is: [total]}
  - code: basic
    name: {zh: 党员基本情况, en: Members}
    admitted: {zh: 发展党员基本情况, en: Newly admitted}
    columns:
      - {code: formal, name: {zh: 正式党员, en: formal}, fact: standing, is: [formal]}
      - {code: probationary, name: {zh: 预备党员, en: probationary}, fact: standing, is: [probationary]}
      - {code: male, name: {zh: 男, en: men}, fact: sex, is: [male]}
      - {code: female, name: {zh: 女, en: women}, fact: sex, is: [female]}
      - {code: sex_unknown, name: {zh: 性别不详, en: sex unknown}, fact: sex, is: [unknown]}
      - {code: minority, name: {zh: 少数民族, en: minorities}, fact: minority, is: [minority]}
      - {code: minority_unknown, name: {zh: 民族不详, en: ethnicity unknown}, fact: minority, is: [unknown]}
      - {code: floating, name: {zh: 流动党员, en: floating}, fact: floating, is: [floating]}
  - code: age
    name: {zh: 年龄分布, en: Age}
    admitted: {zh: 发展党员年龄, en: Age of the admitted}
    columns:
      - {code: age_to30, name: {zh: 30岁及以下, en: 30 or younger}, fact: age, to: 30}
      - {code: age_31_35, name: {zh: 31至35岁, en: 31 to 35}, fact: age, from: 31, to: 35}
      - {code: age_36_40, name: {zh: 36至40岁, en: 36 to 40}, fact: age, from: 36, to: 40}
      - {code: age_41_45, name: {zh: 41至45岁, en: 41 to 45}, fact: age, from: 41, to: 45}
      - {code: age_46_50, name: {zh: 46至50岁, en: 46 to 50}, fact: age, from: 46, to: 50}
      - {code: age_51_55, name: {zh: 51至55岁, en: 51 to 55}, fact: age, from: 51, to: 55}
      - {code: age_56_60, name: {zh: 56至60岁, en: 56 to 60}, fact: age, from: 56, to: 60}
      - {code: age_from61, name: {zh: 61岁及以上, en: 61 or older}, fact: age, from: 61}
      - {code: age_unknown, name: {zh: 年龄不详, en: age unknown}, fact: age, is: [unknown]}
  - code: decades
    name: {zh: 年龄, en: Age in steps of ten}
    hidden: true
    columns:
      - {code: age30, name: {zh: 30岁及以下, en: 30 or younger}, fact: age, to: 30}
      - {code: age40, name: {zh: 31至40岁, en: 31 to 40}, fact: age, from: 31, to: 40}
      - {code: age50, name: {zh: 41至50岁, en: 41 to 50}, fact: age, from: 41, to: 50}
      - {code: age60, name: {zh: 51至60岁, en: 51 to 60}, fact: age, from: 51, to: 60}
      - {code: age61, name: {zh: 61岁及以上, en: 61 or older}, fact: age, from: 61}
  - code: schooling
    name: {zh: 学历, en: Schooling}
    admitted: {zh: 发展党员学历, en: Schooling of the admitted}
    columns:
      - {code: graduate, name: {zh: 研究生, en: postgraduate}, fact: schooling, is: [graduate]}
      - {code: bachelor, name: {zh: 大学本科, en: bachelor}, fact: schooling, is: [bachelor]}
      - {code: college, name: {zh: 大学专科, en: college}, fact: schooling, is: [college]}
      - {code: secondary, name: {zh: 中专高中, en: secondary}, fact: schooling, is: [secondary]}
      - {code: primary, name: {zh: 初中及以下, en: middle school or less}, fact: schooling, is: [primary]}
      - {code: schooling_unknown, name: {zh: 学历不详或未归类, en: schooling not classified}, fact: schooling, is: [unknown]}
  - code: joined
    name: {zh: 入党时间, en: Joined}
    columns:
      - {code: joined1949, name: {zh: 新中国成立前, en: before the founding}, fact: joined, to: 1949-09-30}
      - {code: joined1978, name: {zh: 新中国成立后至十一届三中全会前, en: until December 1978}, fact: joined, from: 1949-10-01, to: 1978-12-17}
      - {code: joined2012, name: {zh: 十一届三中全会后至十八大前, en: until November 2012}, fact: joined, from: 1978-12-18, to: 2012-11-07}
      - {code: joinednow, name: {zh: 十八大以来, en: since}, fact: joined, from: 2012-11-08}
      - {code: joined_unknown, name: {zh: 入党时间不详, en: day of joining unknown}, fact: joined, is: [unknown]}
  - code: occupation
    name: {zh: 职业, en: Occupation}
    admitted: {zh: 发展党员职业, en: Occupation of the admitted}
    columns:
      - {code: job_worker, name: {zh: 工人, en: workers}, fact: occupation, is: [worker]}
      - {code: job_farmer, name: {zh: 农牧渔民, en: farmers}, fact: occupation, is: [farmer]}
      - {code: job_professional, name: {zh: 专业技术人员, en: professionals}, fact: occupation, is: [professional]}
      - {code: job_manager, name: {zh: 管理人员, en: managers}, fact: occupation, is: [manager]}
      - {code: job_official, name: {zh: 党政机关工作人员, en: officials}, fact: occupation, is: [official]}
      - {code: job_student, name: {zh: 学生, en: students}, fact: occupation, is: [student]}
      - {code: job_other, name: {zh: 其他职业人员, en: other occupations}, fact: occupation, is: [other]}
      - {code: job_retired, name: {zh: 离退休人员, en: retired}, fact: occupation, is: [retired]}
      - {code: job_unclassified, name: {zh: 职业未归类, en: not classified}, fact: occupation, is: [unknown]}
  - code: org_movement
    name: {zh: 两年党组织数比较, en: Organisations in two years}
    of: organizations
    columns:
      - {code: org_before, name: {zh: 上年底党组织数, en: organisations at last year end}, fact: movement, is: [before]}
      - {code: org_founded, name: {zh: 新建, en: founded}, fact: movement, is: [founded]}
      - {code: org_moved_in, name: {zh: 划入, en: moved here}, fact: movement, is: [moved_in]}
      - {code: org_entered, name: {zh: 补录党组织, en: organisations first entered}, fact: movement, is: [entered]}
      - {code: org_ended, name: {zh: 撤销或并入其他党组织, en: closed or merged}, fact: movement, is: [ended]}
      - {code: org_moved_out, name: {zh: 划出, en: moved away}, fact: movement, is: [moved_out]}
      - {code: org_total, name: {zh: 本年底党组织数, en: organisations at this year end}, fact: movement, is: [total]}
  - code: org_kind
    name: {zh: 党组织类型, en: Organisations by kind}
    of: organizations
    columns:
      - {code: org_street, name: {zh: 乡镇街道党（工）委, en: street and town committees}, fact: kind, is: [street]}
      - {code: org_unit, name: {zh: 直属单位党委, en: unit committees}, fact: kind, is: [unit]}
      - {code: org_community, name: {zh: 村和社区党委, en: village and community committees}, fact: kind, is: [community]}
      - {code: org_general, name: {zh: 党总支, en: general branches}, fact: kind, is: [general]}
      - {code: org_branch, name: {zh: 党支部, en: branches}, fact: kind, is: [branch]}
      - {code: org_joint_branch, name: {zh: 联合党支部, en: joint branches}, fact: kind, is: [joint_branch]}
      - {code: org_temporary_branch, name: {zh: 临时党支部, en: temporary branches}, fact: kind, is: [temporary_branch]}
  - code: org_category
    name: {zh: 党组织类别, en: Organisations by category}
    of: organizations
    columns:
      - {code: org_a, name: {zh: 街道社区, en: streets and communities}, fact: category, is: [A]}
      - {code: org_b, name: {zh: 乡镇农村, en: townships and villages}, fact: category, is: [B]}
      - {code: org_c, name: {zh: 直属机关, en: district offices}, fact: category, is: [C]}
      - {code: org_d, name: {zh: 非公企业和社会组织, en: non-public enterprises and social organisations}, fact: category, is: [D]}
required: [
  before, recruited, moved_in, moved_out, left, total, formal, probationary, male, female, minority, floating,
  graduate, bachelor, college, secondary, primary, joined1949, joined1978, joined2012, joinednow,
]
checks:
  - {whole: total, parts: [before, recruited, moved_in, restored, entered], less: [moved_out, died, left_party, suspended, left]}
  - {whole: total, parts: [formal, probationary]}
  - {whole: total, parts: [male, female, sex_unknown]}
  - {whole: total, parts: [age30, age40, age50, age60, age61, age_unknown], optional: true}
  - {whole: total, parts: [age_to30, age_31_35, age_36_40, age_41_45, age_46_50, age_51_55, age_56_60, age_from61, age_unknown], optional: true}
  - {whole: total, parts: [graduate, bachelor, college, secondary, primary, schooling_unknown]}
  - {whole: total, parts: [joined1949, joined1978, joined2012, joinednow, joined_unknown]}
  - {whole: org_total, parts: [org_before, org_founded, org_moved_in, org_entered], less: [org_ended, org_moved_out], optional: true}
  - {whole: org_total, parts: [org_street, org_unit, org_community, org_general, org_branch, org_joint_branch, org_temporary_branch], optional: true}
  - {whole: org_total, parts: [org_a, org_b, org_c, org_d], optional: true}
