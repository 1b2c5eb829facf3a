what: A node adopts the proposed term from a pre-vote request.
file: dev/longhaul/raft/Voting.java
snippet: |-
  boolean voteGranted = !stickiness.refuses(candidate)
replacement: |-
  transitions.observeTerm(request.term());
  boolean voteGranted = !stickiness.refuses(candidate)
invariant: term-has-candidate
seed: 1
events: 129
