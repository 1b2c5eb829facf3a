what: A node omits its term and vote from a disk write that contains entries.
file: dev/longhaul/raft/Outbox.java
snippet: |-
  if (!sameTermAndVote) {
replacement: |-
  if (!sameTermAndVote && append.isEmpty()) {
invariant: promises-are-durable
seed: 5
events: 2612
