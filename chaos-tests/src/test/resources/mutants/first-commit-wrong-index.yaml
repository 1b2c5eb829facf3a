what: A new leader records the wrong log index in the event that reports its first commit.
file: dev/longhaul/raft/Commitment.java
snippet: |-
  state.log.firstIndexOf(state.currentTerm)
replacement: |-
  index
invariant: first-commit-is-told
seed: 5
events: 333
