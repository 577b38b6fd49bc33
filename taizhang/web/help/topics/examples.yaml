- code: form-examples
  pages: []
  posts: [secretary, office, district_office]
  rules: [filling#the-file-that-comes-back]
  question: {zh: "自动填表时，如何处理示例行和公式？", en: "What becomes of the examples and formulas of a form?"}
  answer:
    zh: "示例行经确认后替换，日期按示例的格式填写。合计等常用公式自动计算；尚无结果或需要核对的公式，以及原表遗留的内容，在下载前列出。"
    en: "Examples are replaced once you accept that, and dates follow their format. Totals and other usual formulas are calculated. Those that have no result or need checking are named before the download, as are the sender's remaining values."
  steps:
    - {zh: "在[/filling/]选择空白表格。", en: "In [/filling/], choose the blank form."}
    - {zh: "选择“{Replace the examples}”，点击“{Accept all proposals}”。", en: "Choose “{Replace the examples}”, and press “{Accept all proposals}”."}
    - {zh: "“{Before you send it}”中列有公式的，下载后打开文件，核对并保存。", en: "If “{Before you send it}” names formulas, open the downloaded file, check them and save it."}
