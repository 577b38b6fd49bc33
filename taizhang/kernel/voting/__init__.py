"""The arithmetic of votes: shares of voters, quorums, ballots and elections.

Begin with `share.py`. It keeps a share as a fraction of integers, so that no rounding can decide a vote.
"""
