what: A leader treats every unacknowledged message as lost.
file: dev/longhaul/raft/Progress.java
snippet: |-
  heartbeat << losses
replacement: |-
  0
invariant: window-is-kept
seed: 1
events: 679
