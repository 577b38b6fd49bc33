# The sentences about findings, for the circular of supervision, the rectification list and the report of tours.
# This file has the parts of general.yaml. {items} is an enumeration of phrases.
thresholds:
  most_finding_kinds: 5   # With more kinds, the last point stands for all the rarer ones.
  longest_quotation: 60   # characters

watches:
  villages:
    open: [tours.unvisited]
    done: [tours.visited]
    workdays: 60
    all: "{issue}{matter}共{total}个，已全部观摩。"
    none: "{issue}{matter}共{total}个，此后没有观摩记录。"
    some: "{issue}{matter}共{total}个[，此后已观摩{done}个][，仍有{open}个未观摩][，另有{gone}个已撤并或划出]。"

phrases:
  quotation: {zh: "“{text}”", en: "“{text}”"}
  findings_of: {zh: "{name}{count}个", en: "{name}: {count}"}
  visits_of: {zh: "{name}{count}次", en: "{name}: {count}"}

kinds:
  supervised:
    text:
      zh: "{when}，{office}范围内共发现问题{found}个，涉及[{who}的]{organizations}个党组织，{gravity}，{pace}。"
      en: "{when}: {found} findings were raised in {organizations} organisations[ of {who}]; {gravity}, and {pace}."
    words:
      minor: {zh: 属一般性问题, en: all are minor}
      mostly_minor: {zh: 以一般性问题为主, en: most are minor}
      serious: {zh: 较重以上问题占比较高, en: many are serious}
      closed: {zh: 已全部整改销号, en: all are corrected}
      in_time: {zh: 没有逾期未整改的问题, en: none is overdue}
      overdue: {zh: 整改工作还存在逾期情况, en: some corrections are overdue}
  supervised_without_findings:
    text:
      zh: "{when}，{office}范围内的督查没有发现需要整改的问题[，但此前问题的{pace}]。"
      en: "{when}: the visits raised no finding[, but {pace}]."
  not_supervised:
    text:
      zh: "{when}，{office}范围内没有督查记录，也没有新发现的问题[；此前问题的{pace}]。"
      en: "{when}: no visit and no finding is recorded[; {pace}]."
  visits:
    text:
      zh: "本月开展督查{made}次，覆盖党组织{organizations}个，其中{items}[，{drawn}]。"
      en: "{made} visits reached {organizations} organisations ({items})[; {drawn}]."
    words:
      drawn: {zh: 抽查对象由系统随机抽取, en: the random checks were drawn by lot}
  finding_origins:
    text: {zh: "从问题来源看，{items}。", en: "Origins of the findings: {items}."}
  finding_states:
    text: {zh: "从整改进展看，截至{day}，{items}。", en: "States on {day}: {items}."}
  listed_findings:
    text: {zh: "{when}共发现问题{found}个。截至{day}，{items}。", en: "{when} had {found} findings. States on {day}: {items}."}
  no_findings:
    text: {zh: "截至{day}，系统中没有{when}发现的问题。", en: "By {day}, no finding of {when} is recorded."}
  visits_without_findings:
    heading: {zh: "{share}督查未发现问题", en: "{share} visits raised no finding"}
    text:
      zh: "{made}次督查中，有{without_findings}次没有发现需要整改的问题。"
      en: "{without_findings} of the {made} visits raised no finding."
    words:
      most: {zh: 多数, en: Most}
      some: {zh: 部分, en: Some}
  all_visits_without_findings:
    heading: {zh: 督查未发现问题, en: No visit raised a finding}
    text: {zh: "本月的{made}次督查没有发现需要整改的问题。", en: "The {made} visits raised no finding."}

  # The kinds of findings add up to all of them.
  finding_kind:
    heading: {zh: "{name}方面", en: "{name}"}
    text: &of_a_kind
      zh: "发现问题{count}个[，涉及{who}][，{all_serious}][，其中{serious}个属较重以上问题][，{all_came_back}][，有{came_back}个是整改后再次出现的][，{example}]。"
      en: "{count} findings[ in {who}][, {all_serious}][, {serious} of them serious][, {all_came_back}][, of which {came_back} came back][, {example}]."
    words:
      serious: {zh: 属较重以上问题, en: all serious}
      came_back: {zh: 是整改后再次出现的, en: all of which came back}
      such_as: {zh: 如, en: "such as "}
      namely: {zh: 具体为, en: "namely "}
  other_findings:
    heading: {zh: 其他方面, en: Other findings}
    text: *of_a_kind
  all_findings:
    text: *of_a_kind
  still_overdue:
    heading: {zh: 问题整改不够及时, en: Findings are overdue}
    text:
      zh: "[{who}]有{count}个问题已过整改期限，仍未完成整改[，{all_earlier}][，其中{earlier}个是本月以前发现的]。"
      en: "[{who}: ]{count} findings are past their last day without a correction[, {all_earlier}][, {earlier} of them from earlier months]."
    words:
      all_earlier: {zh: 系本月以前发现, en: all from earlier months}
    request: "抓紧整改逾期问题。[{who}][{anybody}]要督促有关党组织于{due}前完成整改并提交验收。"
    matter: 通报的逾期问题

  correct_overdue:
    heading: {zh: 抓紧整改逾期问题, en: Correct the overdue findings}
    text:
      zh: "{count}个问题已过整改期限，有关党组织要于{due}前完成整改并提交验收。"
      en: "{count} findings are overdue, and must be corrected by {due}."
    matter: &still_open 通报时尚未销号的问题
  correct_in_time:
    heading: {zh: 按期完成整改, en: Correct the findings in time}
    text:
      zh: "对尚在整改期限内的{count}个问题，有关党组织要按附件所列时限逐项整改，最迟于{due}前全部提交验收[；其中{unplanned}个尚未制定整改措施，要尽快明确措施和责任人]。整改情况在系统中登记，无需另报材料。"
      en: "{count} findings must each be corrected by their own last day, the last by {due}[; {unplanned} of them have no plan yet]."
    matter: *still_open
  accept_corrections:
    heading: {zh: 及时验收销号, en: Decide on the corrections}
    text:
      zh: "对已提交整改结果的{count}个问题，负责验收的党组织要于{due}前完成验收。"
      en: "The corrections of {count} findings must be accepted or sent back by {due}."
    matter: *still_open

  # Tours
  toured:
    text: {zh: "{when}的观摩共发现问题{found}个，{pace}。", en: "The tours of {when} raised {found} findings, and {pace}."}
  toured_without_findings:
    text: {zh: "{when}的观摩没有发现需要整改的问题。", en: "The tours of {when} raised no finding."}
  not_toured:
    text: {zh: "{when}，{office}范围内没有观摩记录。", en: "{when}: no tour is recorded."}
  practices:
    text: {zh: "{who}的观摩情况。在未发现问题的观摩点看到：{notes}。", en: "{who}: the notes of the stops without findings say {notes}."}
  own_practices:
    text: {zh: "在未发现问题的观摩点看到：{notes}。", en: "The notes of the stops without findings say {notes}."}
  tour_the_rest:
    heading: {zh: 继续逐村（社区）观摩, en: Continue the tours}
    text:
      zh: "今年已观摩村（社区）{visited}个，还有{unvisited}个尚未观摩，{office}要在{due}前统筹安排。观摩看日常、看记录，不布置现场，不制作展板，不要求陪同。"
      en: "{visited} villages have been toured this year, and {unvisited} remain for the time until {due}."
    matter: 通报时尚未观摩的村（社区）
