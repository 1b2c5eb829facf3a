what: Every vote request resets the election timer, even if the node rejects the request.
file: dev/longhaul/raft/Voting.java
snippet: |-
  out.sendAfterWrite(candidate,
replacement: |-
  transitions.resetElectionTimer();
  out.sendAfterWrite(candidate,
invariant: election-timer
seed: 1
events: 231
