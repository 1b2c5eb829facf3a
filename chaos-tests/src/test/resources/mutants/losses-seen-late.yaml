what: A leader always waits for the maximum backoff before it retransmits.
file: dev/longhaul/raft/Progress.java
snippet: |-
  heartbeat << losses
replacement: |-
  heartbeat << MAX_PATIENCE_DOUBLINGS
invariant: window-is-kept
seed: 1
events: 565
