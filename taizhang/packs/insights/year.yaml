# The sentences of the yearly report. This file has the parts of general.yaml.
watches:
  terms:
    open: [elections.pending]
    workdays: 40
    all: "{issue}{matter}共{total}个，已全部办理。"
    none: "{issue}{matter}共{total}个，目前仍未登记换届。"
    some: "{issue}{matter}共{total}个[，已办理{done}个][，仍有{open}个未登记换届]。"

phrases:
  semicolon: {zh: ；, en: "; "}
  item: {zh: 项, en: items}
  piece: {zh: 个, en: in all}
  times: {zh: 次, en: times}
  line: {zh: "{name}{count}{unit}", en: "{name}: {count} {unit}"}
  part_of: {zh: "{name}{count}{unit}（共{whole}{unit}）", en: "{name}: {count} of {whole} {unit}"}
  completed_of: {zh: "{name}共{whole}{unit}，已完成{count}{unit}", en: "{name}: {count} of {whole} {unit} are completed"}
  none_of: {zh: "{name}共{whole}{unit}，尚未登记完成", en: "{name}: none of {whole} {unit} is completed"}
  always_lowest: {zh: 最低，且各季度均是如此, en: in every quarter the lowest}

kinds:
  theme:
    text:
      zh: "全年工作以“{theme}”为主题[，按照{title}展开]。"
      en: "The year's theme is “{theme}”[, within {title}]."
  programme_part:
    heading: {zh: "{name}", en: "{name}"}
    text: {zh: "{items}。", en: "{items}."}
  year_meetings:
    heading: {zh: 落实组织生活等制度, en: Meetings and other requirements}
    text: {zh: "[{when}，]各级党组织共完成{items}。", en: "Duties that were met[ in {when}]: {items}."}
  year_appraisals:
    heading: {zh: 开展民主评议党员, en: Appraisals of members}
    text:
      zh: "{branches}个党支部公布了评议结果[，{participants}名党员参加评议][，优秀率{rate}]。"
      en: "{branches} branches announced their results[ for {participants} members][, of whom {rate} are excellent]."
  year_grades:
    heading: &assessments {zh: 开展党建工作考核, en: Assessments}
    text:
      zh: "[{quarters}和]年度考核结果已经公布。年度考核评定等次的{judged}个党组织中，{items}。"
      en: "The results of[ {quarters} and] the year are published. Grades of the {judged} organisations: {items}."
  year_quarters:
    heading: *assessments
    text: {zh: "{quarters}考核结果已经公布。", en: "The results of {quarters} are published."}
  came_back:
    worth: 10
    heading: {zh: 有的问题整改后反弹, en: Problems have recurred}
    brief: 问题整改后反弹
    text: {zh: "有{count}个问题在整改销号后再次出现。", en: "{count} findings came back after they had been corrected."}
  last_weakest:
    text:
      zh: "上年登记率最低的制度是{name}，为{before}；{when}该项登记率为{now}。"
      en: "Last year {name} had the lowest rate, {before}. In {when} it has {now}."

  plan_low_grades:
    heading: {zh: 帮助靠后党组织整改, en: Help those with the lowest grade}
    text:
      zh: "{next}对年度考核评为{grade}的党组织，对照失分原因逐个制定改进措施，跟踪落实情况。"
      en: "In {next}, go through the causes with each organisation that has {grade}, and follow up its measures."
  plan_silence:
    heading: {zh: 解决连续未登记问题, en: End the months without records}
    text:
      zh: "{next}对连续未登记的党组织逐个核实情况，按月督促其开展活动、及时登记。"
      en: "In {next}, look into each organisation without records, and follow it up every month."
  plan_requirement:
    heading: {zh: "补齐{name}短板", en: "Improve {name}"}
    text:
      zh: "{next}把{name}列为督促重点，推动各党组织按期开展、及时登记。"
      en: "In {next}, see to it that {name} is held and recorded in time."
  plan_units:
    heading: {zh: "帮助登记滞后的{unit}", en: "Help the {unit} that are behind"}
    text:
      zh: "{next}重点指导{who}按期完成并登记各项任务。"
      en: "In {next}, help {who} to meet and record their duties in time."
  plan_records:
    heading: {zh: 提高任务登记率, en: Record more duties}
    text:
      zh: "{next}督促各党组织按期完成任务、及时登记。"
      en: "In {next}, see to it that duties are met and recorded in time."
  plan_targets:
    heading: {zh: 推进未完成的目标任务, en: Continue with the open targets}
    text:
      zh: "{year}的{kept}项年度目标任务[已完成{closed}项，其余]尚未登记完成，由各牵头单位继续推进。"
      en: "Of the {kept} targets of {year}[, {closed} are met, and] the open ones go on."
  plan_elections:
    heading: {zh: 做好下一年换届, en: Hold the elections}
    text:
      zh: "{next}有{count}个党组织任期届满，各有关{unit}要逐个提醒、按期换届，最迟于{due}前完成。"
      en: "The terms of {count} organisations end in {next}, by {due}."
    matter: 安排换届的党组织
