what: A follower is still waiting for a snapshot, but the leader sends heartbeats as if the follower already had that snapshot.
file: dev/longhaul/raft/Replication.java
snippet: |-
  index < state.log.baseIndex() ? 0 : index;
replacement: |-
  Math.max(index, state.log.baseIndex());
invariant: match-is-monotonic
seed: 5
events: 749
