"""The annual return of an organisation: its tables, who is in each cell, its contradictions, its workbook."""
