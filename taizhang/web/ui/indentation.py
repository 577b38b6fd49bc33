"""Leave the indentation of templates out of pages, where it is a fiftieth of the compressed bytes."""

import re
from collections.abc import Iterator

from jinja2.ext import Extension
from jinja2.lexer import TOKEN_DATA, Token, TokenStream

LINE_BREAKS = re.compile(r"\n[ \n]+")
LEADING_SPACES = re.compile(r"^ {2,}")  # Jinja has removed the line break before them.


class WithoutIndentation(Extension):
    """Shortens white space when a template is compiled. Values keep theirs, and words stay apart."""

    def filter_stream(self, stream: TokenStream) -> Iterator[Token]:
        """Shorten the template's own text."""
        for token in stream:
            if token.type == TOKEN_DATA:
                yield token._replace(value=LEADING_SPACES.sub(" ", LINE_BREAKS.sub("\n", token.value)))
            else:
                yield token
