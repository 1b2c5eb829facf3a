what: Messages from an old term's leader reset the election timer.
file: dev/longhaul/raft/Following.java
snippet: |-
  out.sendAfterWrite(leader, refusal(0, 0, request));
replacement: |-
  transitions.resetElectionTimer();
  out.sendAfterWrite(leader, refusal(0, 0, request));
invariant: election-timer
seed: 5
events: 1177
