what: A node applies durable entries that are not committed.
file: dev/longhaul/raft/Commitment.java
snippet: |-
  long last = Math.min(state.commitIndex, state.durability.durableIndex());
replacement: |-
  long last = state.durability.durableIndex();
invariant: committed-on-quorum
seed: 1
events: 463
