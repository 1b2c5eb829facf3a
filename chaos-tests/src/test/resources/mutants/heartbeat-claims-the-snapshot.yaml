what: A heartbeat assumes that a follower has the snapshot's entries before it has received the snapshot.
file: dev/longhaul/raft/Replication.java
snippet: |-
  index < state.log.baseIndex() ? 0 : index;
replacement: |-
  Math.max(index, state.log.baseIndex());
invariant: match-is-monotonic
seed: 1000000000001
events: 987
