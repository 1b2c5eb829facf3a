what: A deposed leader does not reset its election timer, and keeps the deadline that it set as a candidate.
file: dev/longhaul/raft/Transitions.java
snippet: |-
  resetElectionTimer();
              requests
replacement: |-
  requests
invariant: last-contact
seed: 2
events: 208
