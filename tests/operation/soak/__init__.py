"""The soak test: several web and database machines on loopback, under load and faults."""
