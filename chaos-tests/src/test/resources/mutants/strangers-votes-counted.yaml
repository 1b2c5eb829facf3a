what: A candidate counts votes from non-members and learners.
file: dev/longhaul/raft/Candidacy.java
snippet: |-
  if (state.isVoter(voter)) {
replacement: |-
  if (voter != null) {
invariant: leader-completeness
seed: 8
events: 3313
