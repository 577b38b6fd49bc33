"""Read and check the definition file of a register."""
