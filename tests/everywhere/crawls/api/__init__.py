"""The crawl of the API, and one file for each check."""
