what: A leader does not lower a follower's next index after a rejection.
file: dev/longhaul/raft/Replication.java
snippet: |-
  progress.refused(nextTry(reply), state.now);
replacement: ""
invariant: conflict-is-skipped
seed: 1
events: 2334
