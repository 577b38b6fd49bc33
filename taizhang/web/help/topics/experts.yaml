# The panel of experts. How these files are read: taizhang/web/help/topics.py
- code: experts
  pages: [/cases/consultations/, /consultations/]
  posts: [secretary, office, district_office]
  question: {zh: "支部难以自行解决的问题，如何申请专家会诊？", en: "How do we ask the experts about a problem that our branch cannot solve?"}
  answer:
    zh: 写明问题并附上有关记录，由{district}级安排本支部以外的专家会诊。专家分析原因，提出至多三条建议并明确期限，列入支部的待办事项。申请会诊不影响考核。
    en: "Describe the problem clearly and attach the records that show it. The {district} assigns an expert from outside your branch. The expert writes down the root cause and prescribes up to three actions, each with a due date. These appear in your branch's list like any other duty. Asking the experts does not affect your assessment."
  steps:
    - {zh: "在[/cases/]点击“{Ask the panel}”。", en: "In [/cases/], press “{Ask the panel}”."}
    - {zh: "写明问题，选择有关的制度和记录。", en: "Describe the problem and choose the requirements and records that it concerns."}
    - {zh: "建议事项完成后，在同一页的“{Report the outcome}”中简要填写结果。", en: "When you have done what was prescribed, write a sentence under “{Report the outcome}” on the same page."}
- code: panel
  pages: [/cases/experts/, /consultations/panel/, /consultations/meetings/]
  posts: [district_office]
  question: {zh: "如何管理专家库和集中研判会？", en: "How do I manage the panel of experts and its case meetings?"}
  answer:
    zh: 专家从全{district}党员中选定，并注明各自熟悉的制度。{district}级定期集中研判问题，分析共性原因，供各党组织查阅。
    en: "Experts are chosen from all members in the {district}. For each expert, the panel shows which requirements they know well. The {district} regularly holds a meeting to discuss several problems together. The experts write down the common causes, and everyone can read them."
  steps:
    - {zh: "在[/cases/]打开“{The panel}”，点击“{Add an expert}”。", en: "In [/cases/], open “{The panel}” and press “{Add an expert}”."}
    - {zh: "在[/cases/]打开“{Case meetings}”安排研判会，会后填写共性原因。", en: "In [/cases/], open “{Case meetings}” and plan a meeting. Write down the common causes afterwards."}
