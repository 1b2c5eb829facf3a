what: A node grants a vote request from an old term, and overwrites its vote of the current term.
file: dev/longhaul/raft/Voting.java
snippet: |-
  return term > state.currentTerm
replacement: |-
  return term != state.currentTerm
invariant: votes-are-given
seed: 5
events: 2082
