what: A node starts an election immediately at startup, without waiting for a timeout.
file: dev/longhaul/raft/RaftServer.java
snippet: |-
  transitions.resetElectionTimer();
          out.event
replacement: |-
  out.event
invariant: election-timer
seed: 1
events: 40
