what: A leader mistakes the rejection of its latest probe for an outdated one.
file: dev/longhaul/raft/Progress.java
snippet: |-
  refusedSentAt >= probingSince
replacement: |-
  refusedSentAt > probingSince
invariant: conflict-is-skipped
seed: 1
events: 2966
