what: A leader never reduces its retransmission backoff after a message loss.
file: dev/longhaul/raft/Progress.java
snippet: |-
  losses = Math.max(0, losses - 1);
replacement: |-
  losses = Math.max(0, losses);
invariant: window-is-kept
seed: 3
events: 2495
