what: A deposed leader does not reset its election timer, and keeps the deadline that it set as a candidate.
file: dev/longhaul/raft/Transitions.java
snippet: |-
  resetElectionTimer();
              requests
replacement: |-
  requests
invariant: election-timer
seed: 2
events: 1683
