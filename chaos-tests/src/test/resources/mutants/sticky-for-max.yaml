what: Leader stickiness lasts for the maximum election timeout instead of the minimum.
file: dev/longhaul/raft/Stickiness.java
snippet: |-
  state.timeouts.min()
replacement: |-
  state.timeouts.max()
invariant: votes-are-given
seed: 32
events: 2917
