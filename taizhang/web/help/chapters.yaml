# The chapters of the manuals, each with the codes of its topics in reading order. A post's manual contains the topics
# that name this post, and the help page groups its questions alike. `rules` names the pages of docs/ that the help
# serves. taizhang/web/help/chapters.py reads this file.
- title: {zh: 首次使用, en: Getting started}
  topics: [first-sign-in, sign-in, today, mine, search, languages, notices, first-days, imports, importing-meetings, reach, burden]
  rules: [using/features, using/navigation, using/to-do, using/systems, using/importing, using/importing-rosters,
          using/importing-meetings]
- title: {zh: 每月的组织生活, en: "Every month's gatherings"}
  topics: [duties, light, not-applicable, calendar, plan, leave, feeds, record, roll, vote, evidence, drafts, paper,
           late-record, returned, record-correction, issuing, review, decided, reminding, helping, points]
  rules: [using/recording, using/counting, using/reviewing, using/waivers, using/reminding, using/earlier-periods]
- title: {zh: 党员和党组织, en: Members and organisations}
  topics: [people, branch-members, admission, transfers, endings, certificate, duplicates, birthdays, cadres, talks,
           organizations, branch-changes]
  rules: [using/members, using/admission, using/applicants, using/importing-applicants, using/transfers, using/cadres,
          using/branch-changes]
- title: {zh: 党费, en: Party dues}
  topics: [dues, own-dues, dues-spending, dues-credit, dues-ledger]
  rules: [using/dues]
- title: {zh: 学习和志愿服务, en: Study and volunteering}
  topics: [hours, courses, exams, sitting, question-banks, exam-papers, volunteer-hours]
  rules: [using/study, using/exams]
- title: {zh: 换届选举, en: Elections}
  topics: [elections, by-election, own-election]
  rules: [using/elections]
- title: {zh: 台账和报告, en: Ledgers and reports}
  topics: [overview, briefing,
           ledger, indicators, filters, figures, registers, register-settings, word-forms,
           reports, month-theme, document-numbers, report-indicators, document-words,
           assignments, committees, circulars, wall]
  rules: [using/overview, using/briefings, using/work-books, using/statistics, using/supplied-registers,
          using/register-entries, using/register-lists, using/importing-registers, configuring/registers, using/reports,
          using/bulletins, using/assignments]
- title: {zh: 督查和整改, en: Visits and findings}
  topics: [visits, field, draws, recounts, oddities, findings, supervision, samples, second-looks, batches, experts, panel,
    observation-tours, secretary-talks, two-responsibilities]
  rules: [using/inspections, using/false-records, using/tours]
- title: {zh: 制度和减负, en: Rules and workload}
  topics: [packs, programme, schemes, policies, filling, cards, form-examples, forms, meter, cases]
  rules: [burden, configuring/rule-packs, configuring/editions, configuring/schemes, using/filling,
          using/form-calculations, using/publishing]
- title: {zh: 年底, en: The end of the year}
  topics: [branch-year-end, own-year, appraisal, member-scores, surveys, review-meetings, scores, statistics,
           yearly-report, year-end]
  rules: [using/appraisals, using/scores, using/year-end, using/yearly-return, using/archives]
