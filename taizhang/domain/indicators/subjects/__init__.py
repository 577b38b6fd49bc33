"""The subjects of the apps that stand below this one, and so cannot declare their own."""
