# 基层党建工作专项周报: one side of a sheet; the office adds at most three matters of the week and one practice.
document: weekly-bulletin
name: {zh: 基层党建工作专项周报, en: Weekly bulletin}
about: {zh: 一周要情、各项制度进展和近期活动，一页为宜。, en: "Matters of a week, progress by institution and the latest gatherings; one page is best."}
form: bulletin
period: week
mark: 基层党建工作周报
number: 第{serial}期
longest: 1200
title: "{{office.short}}{{period.name}}基层党建工作动态"
text: |
  一、本周进展
  本周开展各类活动{{gatherings.held}}场，到会{{gatherings.present}}人次。本周应开展组织生活{{duties.owed}}次，已完成{{duties.met}}次，逾期未完成{{duties.overdue}}次。
  【表：本周到期事项】
  二、近期活动
  {{latest.day}}，{{latest.organization}}：{{latest.title}}。
tables:
  - name: 本周到期事项
    heads: [制度, 应完成, 已完成, 逾期]
    row: ["{{institutions.name}}", "{{institutions.owed}}", "{{institutions.met}}", "{{institutions.overdue}}"]
    widths: [6, 2, 2, 2]
