# The answers in which this release was wrong, each with the right value and the reason.
