"""Every message is there in Chinese, in the words of offices."""

import re
from pathlib import Path

from taizhang.kernel.workflow import Move
from taizhang.web.access.verbs import VERBS
from tools.checks.catalogue import entries, read_catalogue
from tools.generate.update_messages import CATALOGUE, updated

ROOT = Path(__file__).resolve().parents[2]
PACKAGE = ROOT / "taizhang"
PLACEHOLDER = re.compile(r"%\((\w+)\)s|\{(\w+)\}")
# What offices do not say, with what they say.
UNUSUAL = {
    "工作簿": "Excel 表格",
    "入账": "审核通过, 生效",
    "结账日": "可补录至",
    "证明编码": "证明编号",
    "台账定义": "台账设置",
    "计入指标": "统计项目",
    "下一期限": "下一步期限",
    "添加明细": "the name of the log",
    "读取说明": "请注意",
    "立为问题": "登记问题",
    "送交验收": "申请销号",
    "送验": "申请销号",
    "开立": "开通",
    "席位": "评议人",
    "处方": "建议",
    "诊断": "会诊意见",
    "制度事项": "组织生活, 任务",
    "免予完成": "免办",
    "未能唯一确定": "请选一位",
    "我可及": "我能看到",
    "尚未知": "暂无数据",
    "现算": "随时统计",
    "遮盖": "完整号码",
    "隐藏信息": "完整号码",
    "隐去": "完整号码",
    "打码": "完整号码",
    "规则包": "制度清单",
    "标准包": "制度清单",
    "制度标准": "制度清单",
    "考核方案": "考核办法",
    "实地走访": "实地督查",
    "办成": "完成",
    "等审核": "待审核",
    "要办的事": "待办事项",
    "补不了": "说明情况",
    "认行": "唯一标识",
    "一本账": "年度台账",
    "程序密钥": "接口密钥",
    "组织树": "组织架构",
    "分母": "应完成总数",
    "随附": "自带",
    "必填项": "请填写",
}
# A quantity stands directly before its measure word. Only Latin words, codes and examples to type are set apart.
SPACED_QUANTITY = re.compile(r"(\d|</b>|[({](n|num|count|most|rows?|days)(\)s|})) [人个名次条项份分天元题张行位字秒道]")
FRACTION = "分子"  # a sentence about both parts of a fraction needs their names


def test_the_catalogue_holds_what_code_and_pages_say():
    assert CATALOGUE.read_text("utf-8") == updated(), "Run ./dev fix, then write the Chinese of new messages"


def test_every_message_is_there_in_chinese():
    assert [said for said, texts in entries() if not texts or not all(texts)] == []


def test_translations_keep_the_placeholders():
    assert [said for said, texts in entries() if any(placeholders(text) != placeholders(said) for text in texts)] == []


def test_no_percentage_is_taken_for_a_placeholder():
    """Babel reads the “% o” of “30% or 1/3” as one, and `msgfmt --check` then refuses the translation."""
    assert [said for said, _texts in entries() if re.search(r"(?<!%)% +[diouxXeEfFgGcrs]", said)] == []


def placeholders(text: str) -> set[str]:
    return {name for pair in PLACEHOLDER.findall(text) for name in pair if name}


def test_pages_help_and_shipped_files_use_the_words_of_offices():
    # The headings of exports keep their words, for programs.
    lines = [str(entry.string) for entry in read_catalogue() if entry.context != "workbook"]
    for path in (*PACKAGE.glob("web/help/**/*.yaml"), *PACKAGE.glob("packs/**/*.yaml")):
        lines += path.read_text("utf-8").splitlines()
    unusual = re.compile("|".join(UNUSUAL))
    hits = [(hit[0], UNUSUAL[hit[0]], line) for line in lines if (hit := unusual.search(line)) and FRACTION not in line]
    assert hits == []


def test_chinese_has_no_space_between_a_quantity_and_its_measure_word():
    lines = [line for line in CATALOGUE.read_text("utf-8").splitlines() if line.startswith("msgstr")]
    assert [line for line in lines if SPACED_QUANTITY.search(line)] == []


def test_every_verb_of_the_audit_trail_has_words():
    pattern = re.compile(r"""(?:verb=|Note\(|_note\()\s*"([a-z-]+\.[a-z-]+)\"""")
    used = {verb for path in PACKAGE.glob("domain/**/*.py") for verb in pattern.findall(path.read_text("utf-8"))}
    assert sorted((used | {f"reviews.{move}" for move in Move}) - VERBS.keys()) == []
