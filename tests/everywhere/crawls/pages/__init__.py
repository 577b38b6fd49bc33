"""The crawl of the pages, and one file for each check."""
