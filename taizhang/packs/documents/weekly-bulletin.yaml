# 基层党建工作专项周报: one side of a sheet; the office adds at most three matters of the week and one practice.
document: weekly-bulletin
name: {zh: 基层党建工作专项周报, en: Weekly bulletin}
about: {zh: 一周要情、各项制度进展和近期活动，一页为宜。, en: "The week's news, progress by institution and the latest gatherings; one page is best."}
form: bulletin
period: week
mark: 基层党建工作周报
number: 第{serial}期
longest: 1200
title: "{{office.short}}{{period.name}}基层党建工作动态"
text: |
  一、本周进展
  本周开展各类活动{{gatherings.held}}场，到会{{gatherings.present}}人次。
  （如有）本周应完成任务{{duties.owed}}项，已完成{{duties.met}}项，待审核{{duties.waiting}}项，未登记{{duties.unrecorded}}项（其中逾期且未说明原因的{{duties.overdue}}项）。
  【表：本周到期事项】
  二、近期活动
  {{latest.day}}，{{latest.organization}}：{{latest.title}}。
tables:
  - name: 本周到期事项
    heads: [制度, 应完成, 已完成, 待审核, 未登记, 逾期]
    row: ["{{institutions.name}}", "{{institutions.owed}}", "{{institutions.met}}", "{{institutions.waiting}}", "{{institutions.unrecorded}}", "{{institutions.overdue}}"]
    widths: [13, 4, 4, 4, 4, 3]
