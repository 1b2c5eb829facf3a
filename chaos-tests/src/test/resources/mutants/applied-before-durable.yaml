what: A node applies committed entries before they are durable on its own disk.
file: dev/longhaul/raft/Commitment.java
snippet: |-
  long last = Math.min(state.commitIndex, state.durability.durableIndex());
replacement: |-
  long last = state.commitIndex;
invariant: applied-is-durable
seed: 1
events: 977
