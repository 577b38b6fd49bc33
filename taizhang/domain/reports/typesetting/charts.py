"""Render the ECharts options of on-screen charts to SVG for printing, without a browser."""

import json
from collections.abc import Mapping
from functools import cache, lru_cache
from pathlib import Path
from threading import Lock
from typing import Any

import taizhang
from taizhang.domain.reports.typesetting.compilers import compile_template
from taizhang.domain.reports.typesetting.page import HEITI

ECHARTS = (
    Path(taizhang.__file__).parent / "web" / "static" / "vendor" / "echarts.min.js"
)  # Screen and paper use the same copy.
# In pixels at 96 to the inch: the width of a page's text, and a third of its height.
WIDTH = 620
HEIGHT = 300
# The colour tokens that an option may use, with their values in the light theme of tokens.css.
COLOURS = {"@done": "#1a7345"}
_DRAW = """
globalThis.draw = words => {
  const chart = echarts.init(null, null, {renderer: "svg", ssr: true, width: %d, height: %d})
  const colours = new Map(Object.entries(%s))
  const option = JSON.parse(words, (key, value) => colours.get(value) ?? value)
  chart.setOption({...option, animation: false, textStyle: {fontFamily: "%s"}})
  const drawn = chart.renderToSVGString()
  chart.dispose()
  return JSON.stringify(drawn)  // the engine hands over no text that is still in pieces
}""" % (WIDTH, HEIGHT, json.dumps(COLOURS), HEITI.pdf)  # noqa: UP031  # the braces are JavaScript's
_ONE_AT_A_TIME = Lock()  # The JavaScript engine serves only one thread at a time.


def chart_to_svg(option: Mapping[str, Any]) -> str:
    """Convert an ECharts option to SVG text."""
    return _render_svg(json.dumps(option, ensure_ascii=False))


@lru_cache(maxsize=256)  # Cached because each report is built twice in a row, as PDF and as Word.
def _render_svg(option: str) -> str:
    with _ONE_AT_A_TIME:
        drawn: str = json.loads(_load_draw_function()(option))
    return drawn


@cache
def _load_draw_function() -> Any:
    from quickjs import Context

    engine = Context()
    # Printed charts are not animated, so the timers can do nothing.
    engine.eval("var self = globalThis, setTimeout = () => 0, clearTimeout = () => {}")
    engine.eval(ECHARTS.read_text("utf-8"))
    engine.eval(_DRAW)
    return engine.get("draw")


def svg_to_png(svg: str) -> bytes:
    """Convert a drawing to a picture of 150 dpi, for programs that show no SVG."""
    return compile_template("drawing.typ", format="png", ppi=150.0, sys_inputs={"svg": svg})
