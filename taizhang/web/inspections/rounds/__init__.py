"""Rounds of visits, and the draws by which it is found who is visited."""
