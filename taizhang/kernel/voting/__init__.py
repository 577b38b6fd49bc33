"""The arithmetic of votes: shares of voters, quorums, ballots and elections. Begin with `share.py`."""
