"""The functions that each find one kind of insight in a situation."""
