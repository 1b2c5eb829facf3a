what: A leader's heartbeat treats a follower as having the entries of a snapshot that the follower has not yet received.
file: dev/longhaul/raft/Replication.java
snippet: |-
  index < state.log.baseIndex() ? 0 : index;
replacement: |-
  Math.max(index, state.log.baseIndex());
invariant: match-is-monotonic
seed: 1000000000001
events: 987
