"""Registers of transfers: their letters, destinations and arrivals."""
