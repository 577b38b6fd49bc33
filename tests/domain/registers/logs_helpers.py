"""What test_logs.py shares with other test files."""

TEXT = """
register: grants
version: 1
title: {zh: 活动经费}
basis: {document: 经费管理办法}
valid: {from: 2018-01-01, to: 2018-12-31}
of: organization
kept_by: [street]
key: name
fields:
  name: {type: text, required: true, label: {zh: 项目, en: Project}}
  granted: {type: money, label: {zh: 核定金额, en: Granted}}
checks:
  paid: {label: {zh: 不得超付, en: never more than granted}, refuse_if: total(payments.amount) > granted}
logs:
  payments:
    label: {zh: 拨付, en: Payments}
    filled_by: district
    review: true
    fields:
      amount: {type: money, required: true, label: {zh: 金额, en: Amount}}
      purpose: {type: text, label: {zh: 用途, en: Purpose}}
  progress:
    label: {zh: 进度, en: Progress}
    every: month
    checks: {plan: {label: {zh: 不超计划, en: within the plan}, refuse_if: actual > planned}}
    fields:
      planned: {type: money, filled_by: district, label: {zh: 计划, en: Planned}}
      actual: {type: money, label: {zh: 完成, en: Actual}}
  allowances:
    label: {zh: 补贴, en: Allowances}
    every: month
    review: true
    fields: {amount: {type: money, required: true, label: {zh: 补贴金额, en: Allowance}}}
"""
