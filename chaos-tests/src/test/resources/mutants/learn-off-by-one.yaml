what: A follower does not advance its commit index by a single entry.
file: dev/longhaul/raft/Commitment.java
snippet: |-
  if (index > state.commitIndex) {
              advanceTo(index);
replacement: |-
  if (index > state.commitIndex + 1) {
              advanceTo(index);
invariant: commit-is-prompt
seed: 1
events: 554
