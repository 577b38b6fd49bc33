"""The wall screen (大屏): one subject at a time, each with one large number; legible at five metres."""
