what: A node that receives a pre-vote request moves to the term that the request only proposes.
file: dev/longhaul/raft/Voting.java
snippet: |-
  boolean voteGranted = !stickiness.refuses(candidate)
replacement: |-
  transitions.observeTerm(request.term());
  boolean voteGranted = !stickiness.refuses(candidate)
invariant: term-has-candidate
seed: 1
events: 129
