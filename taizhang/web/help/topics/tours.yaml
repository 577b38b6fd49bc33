# Observation tours, talks with secretaries, and responsibilities. How these files are read: taizhang/web/help/topics.py
- code: observation-tours
  pages: [/tours/]
  posts: [office, district_office]
  rules: [tours, tours#limits]
  question: {zh: "如何安排和登记季度观摩？", en: "How do I plan and record an observation tour?"}
  answer:
    zh: "先安排路线，再逐站登记，最后起草季度观摩情况和季度集中点评。"
    en: "Plan the route, record each stop, and then draft the two quarterly reports."
  steps:
    - {zh: "在[/tours/]点击“{Plan a tour}”，填写日期和参加人员，按顺序为观摩点编号。", en: "In [/tours/], press “{Plan a tour}”, enter the date and the participants, and number the stops."}
    - {zh: "观摩当天点击“{Record the tour}”，保存后自动进入下一站。发现问题的，展开“{Add a problem to be rectified}”一并填写。", en: "On the day, press “{Record the tour}”; saving leads to the next stop. Describe a problem under “{Add a problem to be rectified}”."}
    - {zh: "观摩结束后点击“{Write the overall comments}”，再在“{Reports of the quarter}”中起草材料。", en: "Afterwards press “{Write the overall comments}”, and draft the documents under “{Reports of the quarter}”."}
- code: secretary-talks
  pages: []
  posts: [office, district_office]
  rules: [supplied-registers#work-that-passes-between-offices]
  question: {zh: "书记面对面谈党建和书记问效如何登记？", en: "How do I record talks with secretaries and follow them up?"}
  answer:
    zh: 面谈后，由上级将书记的每项承诺登记在其所在党组织名下。承诺临近时限时列入该党组织的待办事项；逾期未兑现的，在台账中亮灯提示。
    en: "After a talk, the office above enters each commitment under the secretary's organisation. It appears on that organisation's to-do list as its deadline nears. The register marks commitments that are overdue."
  steps:
    - {zh: "在[/registers/]打开“书记面对面谈党建”，登记承诺事项和完成时限。", en: "In [/registers/], open “Talks with secretaries”, and enter the commitment and its deadline."}
    - {zh: "每次问效后，在该事项的“书记问效”中登记结果。", en: "After each follow-up, enter its result under “Follow-ups”."}
    - {zh: "“完成承诺”可由该党组织或上级登记；上级核实后登记“问效销号”。", en: "Either side enters the step “Carried out”. The office above checks the result and enters “Verified”."}
- code: two-responsibilities
  pages: []
  posts: [office, district_office]
  rules: [supplied-registers#limits]
  question: {zh: "“七责七化”和配套的八个办法如何纳入系统？", en: "Where does a local scheme for the two responsibilities belong?"}
  answer:
    zh: "请依据本地文件登记。"
    en: "Enter it from your own documents."
  steps:
    - {zh: "在[/registers/]打开“两个责任清单”，逐项登记责任事项和责任人。", en: "In [/registers/], open “Responsibility lists”, and enter each responsibility with its holder."}
    - {zh: "配套办法在[/reports/]作为制度文件起草、印发。", en: "Draft and issue each supporting measure as a policy document in [/reports/]."}
