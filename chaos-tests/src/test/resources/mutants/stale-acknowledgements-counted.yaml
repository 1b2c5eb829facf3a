what: A leader counts an acknowledgment from an earlier term.
file: dev/longhaul/raft/Replication.java
snippet: |-
  if (progress == null || reply.term() < state.currentTerm) {
replacement: |-
  if (progress == null) {
invariant: window-is-kept
seed: 54
events: 406
