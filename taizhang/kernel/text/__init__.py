"""Read, compare and normalise what people type: names, numbers of documents and items, and prose."""
