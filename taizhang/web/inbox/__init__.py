"""The to-do page: what the reader can finish now, with the open decision beside it, and the other four tabs."""
