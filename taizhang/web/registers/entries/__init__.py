"""The parts of the page of one entry: its forms, steps, meetings and papers."""
