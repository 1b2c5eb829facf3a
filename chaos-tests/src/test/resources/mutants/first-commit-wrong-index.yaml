what: A new leader reports its first commit with the wrong log index.
file: dev/longhaul/raft/Commitment.java
snippet: |-
  state.log.firstIndexOf(state.currentTerm)
replacement: |-
  index
invariant: first-commit-is-told
seed: 1
events: 1654
