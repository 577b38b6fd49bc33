# 例会点评单: last month's numbers, a comment the chair adds for a unit by changing the words, what comes next.
document: regular-meeting
name: {zh: 党建工作例会点评单, en: Comment sheet of the regular meeting}
about: {zh: 供每月例会使用，包括上月情况、各单位进展和下步安排。, en: "For the monthly meeting: last month's results, each unit's progress and the next steps."}
form: bulletin
period: month
annexes: true
mark: 党建工作例会点评单
number: 第{serial}期
longest: 1500
title: "{{office.short}}{{period.name}}党建工作例会点评单"
text: |
  一、上月情况
  {{period.name}}应完成任务{{duties.owed}}项，已完成{{duties.met}}项，待审核{{duties.waiting}}项，未登记{{duties.unrecorded}}项（其中逾期且未说明原因的{{duties.overdue}}项），完成率{{duties.rate}}。
  二、各单位情况
  以下按隶属次序排列，不作排名。
  【表：各单位情况】
  三、下步安排
  逾期事项由所在单位自定补办时间，补办后系统自动更新，无需另行报告。
tables:
  - name: 各单位情况
    heads: [单位, 应完成, 已完成, 待审核, 未登记, 逾期]
    row: ["{{units.name}}", "{{units.owed}}", "{{units.met}}", "{{units.waiting}}", "{{units.unrecorded}}", "{{units.overdue}}"]
    widths: [13, 4, 4, 4, 4, 3]
