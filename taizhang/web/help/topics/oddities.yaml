# What visits and the machine notice in records. How these files are read: taizhang/web/help/topics.py
- code: recounts
  pages: [/visits/recounts/]
  posts: [office, district_office, secretary]
  rules: [inspections#visits]
  question: {zh: "实地督查时如何核对记录？", en: "How are records checked during a visit?"}
  answer:
    zh: "在所报人数旁填写核实人数，不一致的注明可能的原因。督查人员也可增选记录。"
    en: "Enter the number of people that you found next to the number reported. If the two differ, add the possible reason. You can choose further records."
  steps:
    - {zh: "在[/visits/]打开本次督查，点击“{Recounted records}”旁的“全部”。", en: "In [/visits/], open the visit and select “All” next to “{Recounted records}”."}
    - {zh: "填写有误的可撤回或修改，原内容一并保留。", en: "If you make a mistake, you can undo or correct it. The original entry is also kept."}
- code: oddities
  pages: [/visits/oddities/]
  posts: [office, district_office, secretary]
  rules: [inspections#anomalies]
  question: {zh: "什么是“疑点”？是否扣分？", en: "What are anomalies, and do they cost points?"}
  answer:
    zh: "疑点由系统列出，供人工核实，认定标准见制度清单。"
    en: "The system lists anomalies for a person to look at. The rule pack says when something is listed."
  steps:
    - {zh: "在[/visits/]点击“{Anomalies}”，打开其中一条可查看有关记录。", en: "In [/visits/], press “{Anomalies}” and open one to see the records it is about."}
    - {zh: "所涉党组织可在“{Explain it}”中简要说明原因。", en: "The organisation concerned can write one sentence about the reason under “{Explain it}”."}
    - {zh: "上级党建办核实后，选择“{all right}”或“{needs checking}”并写明理由；选择有误的可撤销。", en: "The Party-building office above looks at it, chooses “{all right}” or “{needs checking}”, and gives a reason. A wrong choice can be undone."}
