what: After a message loss has increased a leader's retransmission backoff, the leader never reduces the backoff again.
file: dev/longhaul/raft/Progress.java
snippet: |-
  losses = Math.max(0, losses - 1);
replacement: |-
  losses = Math.max(0, losses);
invariant: window-is-kept
seed: 30
events: 934
