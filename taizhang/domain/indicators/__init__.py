"""The catalogue in which every number is defined once, and its calculation."""
