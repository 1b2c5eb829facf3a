what: A follower ignores the leader's commit index when that index is only one higher than its own.
file: dev/longhaul/raft/Commitment.java
snippet: |-
  if (index > state.commitIndex) {
              advanceTo(index);
replacement: |-
  if (index > state.commitIndex + 1) {
              advanceTo(index);
invariant: commit-is-prompt
seed: 1
events: 556
