what: After losing its data, a node rejoins and votes before it has received all committed entries.
file: dev/longhaul/raft/Voting.java
snippet: |-
  if (state.isBlank()) {
replacement: |-
  if (state.id == null) {
invariant: promises-are-durable
seed: 23
events: 1540
