# 高端人才就医卡：只记卡号和单位，不记病情。含个人信息，查看留痕。
register: medical-cards
version: 2
title: {zh: 高端人才就医卡, en: Medical cards}
basis: {document: 二七区高端人才服务办法, clause: 医疗服务}
source: {zh: "报道：高端人才就医卡。依据的文件名是演示用的，使用前请换成本地文件。", en: "The article of 2018. The document is named for the demo; put your own."}
valid: {from: 2018-01-01, to: 2018-12-31}
of: organization
kept_by: [district, unit]
sensitive: true
key: name
columns: [name]
fields:
  name: {type: text, required: true, label: {zh: 就医卡号, en: Card number}}
  holder: {type: text, required_from: issued, label: {zh: 持卡人, en: Holder}}
steps:
  applied: {label: {zh: 申请, en: Applied}}
  issued: {label: {zh: 办理, en: Issued}, filled_by: district}
  ended: {label: {zh: 停用, en: Ended}, closes: true, expected: false}
measures:
  cards: {label: {zh: 已办就医卡, en: Cards issued}, count: true, where: done(issued), figure: talent.medical_cards}
