what: A leader sends a follower one more unacknowledged message than the pipelining limit allows.
file: dev/longhaul/raft/Progress.java
snippet: |-
  inFlight.size() < (probing
replacement: |-
  inFlight.size() <= (probing
invariant: window-is-kept
seed: 1
events: 506
