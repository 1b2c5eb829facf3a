what: A deposed leader reports a pending request as successful when any entry is applied at that request's log index, even another leader's entry.
file: dev/longhaul/raft/PendingRequests.java
snippet: |-
  if (one.index() <= state.commitIndex) {
replacement: |-
  if (one.index() >= 0) {
invariant: requests-are-answered
seed: 1
events: 2425
