what: A node reports granted pre-votes as rejected, and does not report the rejected ones.
file: dev/longhaul/raft/Voting.java
snippet: |-
  if (!voteGranted) {
replacement: |-
  if (voteGranted) {
invariant: votes-are-given
seed: 1
events: 129
