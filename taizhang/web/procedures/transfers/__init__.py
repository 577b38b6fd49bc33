"""The list, the forms and the entry page of a register of transfers."""
