what: When a follower rejects the latest AppendEntries request, the leader mistakes that rejection for an outdated one and ignores it.
file: dev/longhaul/raft/Progress.java
snippet: |-
  refusedSentAt >= probingSince
replacement: |-
  refusedSentAt > probingSince
invariant: conflict-is-skipped
seed: 1
events: 2334
