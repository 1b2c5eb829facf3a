what: A follower appends entries without checking the term of the preceding entry.
file: dev/longhaul/raft/Following.java
snippet: |-
  if (term != request.prevLogTerm()) {
replacement: |-
  if (request.prevLogTerm() < 0) {
invariant: log-matching
seed: 6
events: 4648
