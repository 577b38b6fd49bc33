"""Pages of rounds and of the draws within them."""
