"""What every request passes before it reaches a view: middleware, sessions, limits of load, and metrics."""
