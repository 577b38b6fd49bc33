# Banks of questions and papers. How these files are read: taizhang/web/help/topics.py
- code: question-banks
  pages: [/exams/banks/, /exams/banks/new/, /exams/questions/]
  posts: [office, district_office]
  rules: [exams#importing-questions]
  question: {zh: "如何将 Word 或 Excel 试题导入题库？", en: "How do I get the questions of a Word or Excel file into a bank?"}
  answer:
    zh: "文件无需调整格式，答案也可在 Word 中以加粗、颜色标出。导入后可撤销。"
    en: "You need not reformat the file, and answers may also be bold or coloured in Word. An import can be undone."
  steps:
    - {zh: "在[/learning/]的“{Exams}”打开“{Question banks}”，点击“{New bank}”，选择文件。", en: "Under “{Exams}” in [/learning/], open “{Question banks}”, press “{New bank}” and choose the file."}
    - {zh: "核对识别结果后导入。表格的行列识别有误的，可当场修改。", en: "Check the questions as they were read, then import them. In a table, you can correct how any row or column is read."}
    - {zh: "对照文件核对后，点击“{Mark as checked}”。", en: "Compare them with their documents, then press “{Mark as checked}”."}
- code: exam-papers
  pages: [/exams/papers/, /exams/papers/new/]
  posts: [office, district_office]
  rules: [exams]
  question: {zh: "如何组卷？", en: "How do I make a paper?"}
  answer:
    zh: 填写各题型的题数和分值，也可按章节指定。试题随机抽取，结果可随时验证。此后修改或停用试题，不影响已生成的试卷。尚待参加考试的人员无法查看相关题库。试卷开放练习后，下级党组织方可使用。
    en: "Say how many questions of each kind are drawn and what each is worth, by chapter if you wish. They follow from a stored seed, so the draw can be repeated and checked. Changing or retiring a question later does not change the paper. Users who must still sit the exam cannot open its bank. Organisations below can use a paper only once you release it for practice."
  steps:
    - {zh: "在[/learning/]的“{Exams}”打开“{Exam papers}”，点击“{Create an exam paper}”，选择题库。", en: "Under “{Exams}” in [/learning/], open “{Exam papers}”, press “{Create an exam paper}” and choose a bank."}
    - {zh: "点击“{Hold an exam with it}”，或连同答题卡一起打印。", en: "Press “{Hold an exam with it}”, or print it with its answer sheet."}
