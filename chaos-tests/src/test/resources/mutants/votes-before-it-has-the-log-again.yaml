what: A node that rejoins after losing its data votes before it has all committed entries.
file: dev/longhaul/raft/Voting.java
snippet: |-
  if (state.isBlank()) {
replacement: |-
  if (state.id == null) {
invariant: promises-are-durable
seed: 3000000000251
events: 5501
