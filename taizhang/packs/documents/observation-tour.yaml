# 季度观摩: which places were seen in a quarter, from the records themselves; nobody prepares boards for it.
document: observation-tour
name: {zh: 季度观摩情况, en: Quarterly observation tour}
about: {zh: 逐村（社区）观摩、整街道推进的情况，数据取自记录。, en: "What a quarter's tour of villages and communities saw, from records."}
form: bulletin
period: quarter
annexes: true
mark: 季度观摩情况
number: 第{serial}期
longest: 1500
title: "{{office.short}}{{period.name}}观摩情况"
text: |
  统计范围：{{start.text}}
  一、本季度情况
  {{period.name}}，各级党组织开展活动{{gatherings.held}}场，到会{{gatherings.present}}人次；应完成任务{{duties.owed}}项，已完成{{duties.met}}项，待审核{{duties.waiting}}项，未记录{{duties.unrecorded}}项。
  二、看到的做法
  （选填：点“挑选事例”从记录中选用，也可以自己写。）
  三、各单位进展
  【表：各单位进展】
  四、观摩要求
  看日常、看记录，不布置现场，不制作展板，不要求陪同。
tables:
  - name: 各单位进展
    heads: [单位, 应完成, 已完成, 待审核, 未记录, 完成率]
    row: ["{{units.name}}", "{{units.owed}}", "{{units.met}}", "{{units.waiting}}", "{{units.unrecorded}}", "{{units.rate}}"]
    widths: [12, 4, 4, 4, 4, 4]
