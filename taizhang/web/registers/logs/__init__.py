"""The logs of entries: their cards, forms and lists."""
