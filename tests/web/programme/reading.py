"""Read the overview as its user does."""

from lxml import html

from tests.support.scenarios.district import browser_of


class Overview:
    """The overview, or the page of a project. Its texts are without spaces."""

    def __init__(self, account, address="/overview/"):
        response = browser_of(account).get(address)
        assert response.status_code == 200
        [self.main] = html.fromstring(response.text).xpath("//main")
        self.text = read_text(self.main)

    def read_lines(self, card=""):
        """Return what each line says by its name, in the card with a heading or on the whole page."""
        [box] = self.main.xpath(".//section[contains(.//h3, $card)]", card=card) if card else [self.main]
        return {read_text(name): read_text(name.getnext()) for name in box.xpath(".//dt")}

    def list_cards(self):
        return [read_text(heading) for heading in self.main.xpath(".//section[@id]//h3")]


def read_text(element):
    return "".join(element.text_content().split())
