"""The crawl of the exports, and one file for each check."""
