what: A node does not start an election exactly at its deadline, and sets its timer for that same deadline again.
file: dev/longhaul/raft/Candidacy.java
snippet: |-
  state.now < state.electionDeadline
replacement: |-
  state.now <= state.electionDeadline
invariant: deadline-lies-ahead
seed: 1
events: 117
