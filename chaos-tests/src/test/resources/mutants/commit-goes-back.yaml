what: A delayed message lowers the commit index.
file: dev/longhaul/raft/Commitment.java
snippet: |-
  if (index > state.commitIndex) {
replacement: |-
  if (index >= 0) {
invariant: commit-is-prompt
seed: 27
events: 800
