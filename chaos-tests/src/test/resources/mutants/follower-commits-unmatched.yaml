what: A follower adopts the leader's commit index without checking that its own entries match.
file: dev/longhaul/raft/Commitment.java
snippet: |-
  long index = Math.min(leaderCommit, matched);
replacement: |-
  long index = Math.min(leaderCommit, state.log.lastIndex());
invariant: state-machine-safety
seed: 21
events: 7242
