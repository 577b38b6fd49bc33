"""A day's work of every post in the demo district, each task with the clicks and characters it may take."""
