what: A leader starts a membership change before the previous one is committed.
file: dev/longhaul/raft/MembershipChange.java
snippet: |-
  leadership.joining() != null || state.membership.latestIndex() > state.commitIndex
replacement: |-
  leadership.joining() != null
invariant: one-change-at-a-time
seed: 31
events: 572
