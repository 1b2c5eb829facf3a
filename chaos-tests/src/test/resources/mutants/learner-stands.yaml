what: A learner starts an election.
file: dev/longhaul/raft/Candidacy.java
snippet: |-
  if (!mayStand()) {
replacement: |-
  if (state.id == null) {
invariant: majority-elects
seed: 3
events: 3236
