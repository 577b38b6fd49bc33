"""People who come and go: posts together with their accounts and roles."""
