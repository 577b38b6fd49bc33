"""The pages at which people stay unknown. No log, metric or session keeps even the moment of a request to them."""

ANONYMOUS_PATHS = ("/cases/new/", "/cases/receipt/", "/panel/", "/vote/", "/survey/")
