"""Pages of schemes: versions, the user's drafts beside today's, what a draft would change, publishing."""
