what: A pre-candidate moves to its proposed term as soon as one node grants it a pre-vote.
file: dev/longhaul/raft/Candidacy.java
snippet: |-
  if (!reply.voteGranted()) {
replacement: |-
  transitions.observeTerm(reply.term());
  if (!reply.voteGranted()) {
invariant: term-has-candidate
seed: 1
events: 156
