what: A learner starts an election.
file: dev/longhaul/raft/Candidacy.java
snippet: |-
  if (!mayStand()) {
replacement: |-
  if (state.id == null) {
invariant: members-lead
seed: 2000000000016
events: 130
