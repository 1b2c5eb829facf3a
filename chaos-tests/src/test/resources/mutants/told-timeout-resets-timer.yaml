what: A follower restarts its election timer when it receives a new adaptive timeout.
file: dev/longhaul/raft/Pacing.java
snippet: |-
  state.timeouts.follow(pace.electionTimeoutMin());
replacement: |-
  state.timeouts.follow(pace.electionTimeoutMin());
  transitions.resetElectionTimer();
invariant: election-timer
seed: 1
events: 1054
