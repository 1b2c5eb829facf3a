what: A node logs a rejection event for each pre-vote that it grants, and no event for a pre-vote that it rejects.
file: dev/longhaul/raft/Voting.java
snippet: |-
  if (!voteGranted) {
replacement: |-
  if (voteGranted) {
invariant: votes-are-given
seed: 1
events: 129
