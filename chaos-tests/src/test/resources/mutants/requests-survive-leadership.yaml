what: A deposed leader acknowledges a pending request when any entry is applied at that request's index.
file: dev/longhaul/raft/PendingRequests.java
snippet: |-
  if (one.index() <= state.commitIndex) {
replacement: |-
  if (one.index() >= 0) {
invariant: requests-are-answered
seed: 2
events: 1683
