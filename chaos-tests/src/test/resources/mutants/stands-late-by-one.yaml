what: When its timer fires exactly at the election deadline, a node sets the timer for the same deadline again instead of starting an election.
file: dev/longhaul/raft/Candidacy.java
snippet: |-
  state.now < state.electionDeadline
replacement: |-
  state.now <= state.electionDeadline
invariant: deadline-lies-ahead
seed: 1
events: 117
