what: A leader assumes that a follower with the snapshot has the whole log.
file: dev/longhaul/raft/Replication.java
snippet: |-
  progress.matched(reply.lastIncludedIndex(), state.now);
replacement: |-
  progress.matched(state.log.lastIndex(), state.now);
invariant: match-is-monotonic
seed: 5
events: 7829
