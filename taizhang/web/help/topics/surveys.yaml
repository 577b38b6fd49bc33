# Surveys. How these files are read: taizhang/web/help/topics.py
- code: surveys
  pages: ["/review-meetings/?view=surveys", /surveys/, /survey/]
  posts: [secretary, office, district_office]
  rules: [appraisals#surveys]
  question: {zh: "如何组织群众或党员对支部进行满意度测评？", en: "How do we ask residents or members to judge our work?"}
  answer:
    zh: "测评可扫码或填写纸质问卷。群众反映的事项由上级党建办答复，反映人凭查询码查看并评价。"
    en: "A survey is answered by QR code or on paper. The office above answers what people ask for, and they follow and judge it with their code."
  steps:
    - {zh: "在[/review-meetings/]点击“{Prepare a survey}”，核对问题后点击“{Open the survey}”。", en: "In [/review-meetings/], press “{Prepare a survey}”, read the questions and press “{Open the survey}”."}
    - {zh: "点击“{Print the poster}”并张贴；收回的纸质问卷通过“{Enter the paper count}”录入。", en: "Press “{Print the poster}” and put it on the door. Type in paper forms under “{Enter the paper count}”."}
    - {zh: "到期后点击“{Close and count}”。", en: "After the last day, press “{Close and count}”."}
