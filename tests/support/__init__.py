"""What tests share: factories, scenarios, pytest plugins and small tools."""
