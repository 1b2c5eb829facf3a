what: A deposed leader keeps the election deadline from its own candidacy.
file: dev/longhaul/raft/Transitions.java
snippet: |-
  resetElectionTimer();
              requests
replacement: |-
  requests
invariant: election-timer
seed: 2
events: 1683
