what: A node adopts the proposed term from a granted pre-vote.
file: dev/longhaul/raft/Candidacy.java
snippet: |-
  if (!reply.voteGranted()) {
replacement: |-
  transitions.observeTerm(reply.term());
  if (!reply.voteGranted()) {
invariant: term-has-candidate
seed: 1
events: 156
