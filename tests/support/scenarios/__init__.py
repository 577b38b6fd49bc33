"""The districts that many tests start from."""
