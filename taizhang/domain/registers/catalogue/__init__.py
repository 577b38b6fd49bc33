"""The registers that are being kept: their current versions, which of them end with a year, and which are sealed."""
