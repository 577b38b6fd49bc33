# 例会点评单: last month's numbers, a comment the chair adds for a unit by changing the words, what comes next.
document: regular-meeting
name: {zh: 党建工作例会点评单, en: Comment sheet of the regular meeting}
about: {zh: 每月例会用：上月情况、需要帮助的单位、下步安排。, en: "For the monthly meeting: last month, who needs help, what comes next."}
form: bulletin
period: month
mark: 党建工作例会点评单
number: 第{serial}期
longest: 1500
title: "{{office.short}}{{period.name}}党建工作例会点评单"
text: |
  一、上月情况
  {{period.name}}应开展组织生活{{duties.owed}}次，已完成{{duties.met}}次，完成率{{duties.rate}}，逾期未完成{{duties.overdue}}次。
  二、各单位情况
  按隶属次序排列，先问需要什么帮助，再谈进度。
  【表：各单位情况】
  三、下步安排
  逾期事项由所在单位自定补办时间，补办后系统自动更新，不需另行报告。
tables:
  - name: 各单位情况
    heads: [单位, 应完成, 已完成, 逾期]
    row: ["{{units.name}}", "{{units.owed}}", "{{units.met}}", "{{units.overdue}}"]
    widths: [6, 2, 2, 2]
