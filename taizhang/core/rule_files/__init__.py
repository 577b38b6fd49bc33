"""What packs, schemes and registers share: reading their YAML, and their editions and versions."""
