what: A follower accepts entries from an old term's leader.
file: dev/longhaul/raft/Following.java
snippet: |-
  if (request.term() < state.currentTerm) {
replacement: |-
  if (request.term() < 0) {
invariant: election-timer
seed: 5
events: 1177
