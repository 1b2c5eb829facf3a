what: A node grants pre-votes while it is in contact with a leader (thesis 4.2.3).
file: dev/longhaul/raft/Voting.java
snippet: |-
  boolean voteGranted = !stickiness.refuses(candidate) && mayVote
replacement: |-
  boolean voteGranted = mayVote
invariant: leader-is-kept
seed: 5
events: 335
