"""The committees module as a Django app."""

from django.apps import AppConfig


class CommitteesConfig(AppConfig):
    """Registers the lines on other pages; the meetings and their figures are those of a register."""

    name = "taizhang.modules.committees"
    label = "committees"

    def ready(self) -> None:
        """Add to the home page and the page of an office, to the register and its entries, and to duties."""
        from taizhang.modules.committees import lines
        from taizhang.web import additions

        additions.home_page.register(self.label, lines.add_to_home, order=80, reads=additions.FACTS)
        additions.register_page.register(self.label, lines.add_to_register, order=10)
        additions.organization_page.register(self.label, lines.add_to_organization, order=80)
        additions.duty_page.register(self.label, lines.add_to_duty, order=10)
        additions.entry_page.register(self.label, lines.add_to_entry, order=10)
