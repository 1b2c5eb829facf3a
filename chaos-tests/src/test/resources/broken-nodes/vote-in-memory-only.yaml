what: A node writes its term to disk but not its vote.
mutant: vote-in-memory-only
verdict: SAME_TERM_LEADERS
