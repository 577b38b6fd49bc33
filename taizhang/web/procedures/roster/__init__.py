"""What the page of an entry says about its people."""
