# The yearly statistical return.
- code: statistics
  pages: [/statistics/]
  posts: [office, district_office]
  rules: [yearly-return, yearly-return#how-members-are-counted]
  question: {zh: "在哪里查看党内统计年报数据？", en: "Where do I find the numbers for the yearly statistical return?"}
  answer:
    zh: "系统根据名册统计年底情况及年内增减。12月显示当年，其他月份显示上一年。点击数字可查看名单。"
    en: "The numbers are calculated from the roster. In December the page shows the running year, and otherwise the last one. Each number opens its rows."
  steps:
    - {zh: "在[/people/]点击“{Party statistics}”，或在搜索框输入“年报”。", en: "In [/people/], press “{Party statistics}”, or search for “return”."}
    - {zh: "核对后点击“{Save as reported}”，下一年度的上年底总数将与其比对。", en: "After checking, press “{Save as reported}”. Next year's opening stock is compared with it."}

- code: filling
  pages: [/filling/]
  posts: [secretary, office, district_office]
  rules: [filling, filling#rows-and-sources, form-calculations]
  question: {zh: "上级下发的空表能否自动填写？", en: "Can a blank form from a higher office fill itself?"}
  answer:
    zh: "可以。系统根据已有记录按原格式填写，点击数字可查看明细。上级已下发的表格以其设置为准。"
    en: "Yes. It is filled from the records in its own layout, and each number opens its rows. The choices of a published form come first."
  steps:
    - {zh: "在[/filling/]选择上级发来的文件。", en: "In [/filling/], choose the file that you were sent."}
    - {zh: "核对填报范围，有待确认的建议时点击“{Accept all proposals}”。点击任一单元格、空白处或栏目，即可搜索并选择数据来源；未识别的位置以黄色标出。", en: "Check the rows and, if there are proposals, press “{Accept all proposals}”. Click any cell, blank or column to search for its source. Whatever was not recognised is marked in amber."}
    - {zh: "核对“{Before you send it}”后，点击“{Download the filled form}”。", en: "Read “{Before you send it}”, and press “{Download the filled form}”."}
