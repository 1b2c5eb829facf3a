what: A candidate counts votes from non-members and learners.
file: dev/longhaul/raft/Candidacy.java
snippet: |-
  if (state.isVoter(voter)) {
replacement: |-
  if (voter != null) {
invariant: voters-decide
seed: 2000000000027
events: 3487
