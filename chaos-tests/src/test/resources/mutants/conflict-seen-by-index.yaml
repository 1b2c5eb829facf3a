what: A follower treats two entries with the same index as equal, whatever their terms.
file: dev/longhaul/raft/Following.java
snippet: |-
  if (state.log.term(entry.index()) == entry.term()) {
replacement: |-
  if (state.log.term(entry.index()) >= 0) {
invariant: committed-on-quorum
seed: 5
events: 2341
