"""The concerns of the core pages, and the page that lists all pages."""
